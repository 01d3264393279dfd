package dev.paxoskv.node.simulation;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.simulation.faults.Conditions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * The network between the members. It drops, duplicates, reorders and delays messages, repeats old ones, and cuts each
 * direction of a link separately. Messages of a node to itself always arrive.
 */
public final class Network {
    private static final int REMEMBERED = 200;

    private final World world;
    private final int[][] cuts = new int[Members.MAX_NODES][Members.MAX_NODES];
    private final Links[] links = new Links[Members.MAX_NODES];
    private final long[][] lastArrivals = new long[Members.MAX_NODES][Members.MAX_NODES];
    private final int[] forcedVersions = new int[Members.MAX_NODES];
    private final List<Predicate<Envelope>> holdRules = new ArrayList<>();
    private final List<Envelope> heldMessages = new ArrayList<>();
    private final List<Envelope> past = new ArrayList<>();

    /** The links of a node. Unless they are fast, they keep the order of messages, as TCP does. */
    public enum Links {
        FAST,
        /** Each message takes five ticks. */
        FAR,
        /** A fifth of the messages are retransmitted after ten ticks, and of those a fifth again after twice as long. */
        LOSSY
    }

    Network(World world) {
        this.world = world;
        Arrays.fill(links, Links.FAST);
    }

    /** Cuts a link in this direction, until {@link #connect} was called as often as this method. */
    public void cut(int from, int to) {
        cuts[from][to]++;
    }

    public void connect(int from, int to) {
        cuts[from][to]--;
    }

    void connectAll() {
        for (int[] row : cuts) {
            Arrays.fill(row, 0);
        }
    }

    void links(int node, Links kind) {
        links[node] = kind;
    }

    boolean isCut(int from, int to) {
        return cuts[from][to] > 0;
    }

    /** Sends all messages of this node with an unknown protocol version; 0 ends this. */
    public void forceVersion(int node, int protocolVersion) {
        forcedVersions[node] = protocolVersion;
    }

    /** Holds matching messages until a script delivers or drops them. */
    void hold(Predicate<Envelope> which) {
        holdRules.add(which);
    }

    /** Stops holding new messages. Held messages stay held. */
    void holdNothing() {
        holdRules.clear();
    }

    void send(Envelope envelope) {
        if (envelope.to().equals(envelope.from())) {
            world.after(0, () -> deliver(envelope));
            return;
        }
        int from = world.cast().index(envelope.from());
        int to = world.cast().index(envelope.to());
        if (to < 0) {
            return; // a response to a forged message: it has no receiver
        }
        Envelope converted = new Envelope(
                envelope.cluster(),
                envelope.from(),
                envelope.to(),
                forcedVersions[from] > 0 ? forcedVersions[from] : Envelope.PROTOCOL_VERSION,
                envelope.message());
        Conditions conditions = world.conditions();
        if (holdRules.stream().anyMatch(rule -> rule.test(converted))) {
            heldMessages.add(converted);
        } else if (!conditions.loses()) {
            transmit(converted);
        }
        if (conditions.duplicates()) {
            transmit(converted);
        }
        remember(converted);
        if (conditions.replays()) {
            transmit(past.get(conditions.pick(past.size())));
        }
    }

    private void remember(Envelope envelope) {
        if (past.size() < REMEMBERED) {
            past.add(envelope);
        } else {
            past.set(world.conditions().pick(REMEMBERED), envelope);
        }
    }

    /** Sends a forged message. */
    public void forge(Envelope envelope) {
        transmit(envelope);
    }

    /** A sample of the messages that were sent, to forge or replay. */
    public List<Envelope> past() {
        return past;
    }

    /** Sends something that is not a message of the protocol: the task runs when it arrives, if it does. */
    public void send(int from, int to, Runnable arrival) {
        if (!world.conditions().loses()) {
            world.after(world.conditions().networkDelay(), () -> {
                if (!isCut(from, to)) {
                    arrival.run();
                }
            });
        }
    }

    private void transmit(Envelope envelope) {
        int from = world.cast().index(envelope.from());
        int to = world.cast().index(envelope.to());
        long delay = world.conditions().networkDelay();
        if (from >= 0 && to >= 0 && (links[from] != Links.FAST || links[to] != Links.FAST)) {
            long arrival =
                    world.now() + delay + World.TICK * extraTicks(links[from] == Links.FAST ? links[to] : links[from]);
            lastArrivals[from][to] = Math.max(lastArrivals[from][to], arrival);
            delay = lastArrivals[from][to] - world.now();
        }
        world.after(delay, () -> deliver(envelope));
    }

    private long extraTicks(Links kind) {
        if (kind == Links.FAR) {
            return 5;
        }
        return world.conditions().pick(5) > 0 ? 0 : world.conditions().pick(5) > 0 ? 10 : 30;
    }

    private void deliver(Envelope envelope) {
        int from = world.cast().index(envelope.from());
        int to = world.cast().index(envelope.to());
        if (from >= 0 && from != to && cuts[from][to] > 0) {
            return;
        }
        world.node(to).receive(envelope);
    }

    /** Delivers held messages, in the order in which they were sent. */
    int release(Predicate<Envelope> which) {
        List<Envelope> released = take(which);
        released.forEach(this::deliver);
        return released.size();
    }

    /** Delivers copies of held messages, which stay held. */
    int repeat(Predicate<Envelope> which) {
        List<Envelope> repeated = heldMessages.stream().filter(which).toList();
        repeated.forEach(this::deliver);
        return repeated.size();
    }

    /** Drops held messages. */
    int drop(Predicate<Envelope> which) {
        return take(which).size();
    }

    private List<Envelope> take(Predicate<Envelope> which) {
        List<Envelope> taken = new ArrayList<>();
        List<Envelope> left = new ArrayList<>();
        for (Envelope envelope : heldMessages) {
            (which.test(envelope) ? taken : left).add(envelope);
        }
        heldMessages.clear();
        heldMessages.addAll(left);
        return taken;
    }
}
