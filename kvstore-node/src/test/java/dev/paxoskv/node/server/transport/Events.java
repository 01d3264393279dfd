package dev.paxoskv.node.server.transport;

import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Exclusion;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Records the events of a transport. */
final class Events implements TransportListener {
    final Set<Exclusion.Cause> rejections = ConcurrentHashMap.newKeySet();
    private final BlockingQueue<String> connections = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> disconnections = new LinkedBlockingQueue<>();
    private final Map<Drop, Long> dropped = new EnumMap<>(Drop.class);
    private long messagesSent;
    private long framesSent;

    @Override
    public synchronized void sent(MemberId to, int messages, long bytes) {
        messagesSent += messages;
        framesSent++;
    }

    @Override
    public synchronized void dropped(MemberId to, Drop reason, int messages) {
        dropped.merge(reason, (long) messages, Long::sum);
    }

    /** Forgets earlier disconnections, for example from a peer that was not ready yet. */
    @Override
    public void connected(MemberId to) {
        disconnections.clear();
        connections.add(to.toString());
    }

    @Override
    public void disconnected(MemberId to, String reason) {
        disconnections.add(reason);
    }

    @Override
    public void rejected(Exclusion.Cause cause) {
        rejections.add(cause);
    }

    synchronized long messagesSent() {
        return messagesSent;
    }

    synchronized long framesSent() {
        return framesSent;
    }

    synchronized long dropped(Drop reason) {
        return dropped.getOrDefault(reason, 0L);
    }

    void awaitConnected() throws InterruptedException {
        next(connections);
    }

    /** Returns why the next stream, or the next attempt to open one, ended. */
    String awaitDisconnected() throws InterruptedException {
        return next(disconnections);
    }

    /** Waits for a disconnection whose reason contains this text. */
    void awaitDisconnected(String part) throws InterruptedException {
        long end = System.nanoTime() + TestNode.PATIENCE.toNanos();
        String reason = awaitDisconnected();
        while (!reason.contains(part)) {
            if (System.nanoTime() > end) {
                throw new AssertionError("no disconnection because of \"" + part + "\"; last reason: " + reason);
            }
            reason = awaitDisconnected();
        }
    }

    private static String next(BlockingQueue<String> queue) throws InterruptedException {
        String next = queue.poll(TestNode.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        if (next == null) {
            throw new AssertionError("timed out waiting for an event");
        }
        return next;
    }
}
