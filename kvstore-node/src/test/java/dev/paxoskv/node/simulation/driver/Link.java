package dev.paxoskv.node.simulation.driver;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.paxoskv.node.data.codec.MessageCodec;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.server.transport.LinkQueue;
import dev.paxoskv.node.simulation.SeededRandom;
import dev.paxoskv.peer.v1.PeerMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The connection over which one node sends messages to another: the real outbound queue and codec around a simulated TCP
 * stream. While it is connected, the stream keeps the order and loses nothing.
 */
final class Link {
    /** A connection that is cut for this time closes and loses all messages in transit. */
    private static final long PROBE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final Scheduler scheduler;
    private final SeededRandom dice;
    private final Host from;
    private final Host to;
    private final long latencyNanos;
    private final LinkQueue queue = new LinkQueue();
    private final Deque<List<byte[]>> arrived = new ArrayDeque<>();
    private Gate gate = Gate.OPEN;
    private boolean connected;
    private boolean draining;
    private boolean delivering;
    private boolean cut;
    private long connection;
    private long cuts;
    private long lastArrival;

    Link(Scheduler scheduler, SeededRandom dice, Host from, Host to, long latencyNanos) {
        this.scheduler = scheduler;
        this.dice = dice;
        this.from = from;
        this.to = to;
        this.latencyNanos = latencyNanos;
    }

    /** Connects again, through this gate. */
    void guard(Gate newGate) {
        gate = newGate;
        reset();
    }

    /** Sends a message, or drops it if there is no connection. Runs on a thread of the sender. */
    void send(Message message) {
        if (!connected) {
            return;
        }
        queue.add(message);
        if (!draining) {
            draining = true;
            scheduler.after(dice.between(1_000L, latencyNanos / 4), this::drain);
        }
        if (dice.chance(0.02)) {
            // The woken network thread takes the processor. Otherwise no input would arrive during a round of the core.
            scheduler.sleep(dice.between(1_000L, 1_000_000L));
        }
    }

    private void drain() {
        draining = false;
        List<Message> frame = queue.take();
        while (!frame.isEmpty()) {
            List<byte[]> bytes = new ArrayList<>(frame.size());
            frame.forEach(message -> bytes.add(MessageCodec.encode(message).toByteArray()));
            long stream = connection;
            BooleanSupplier taken = gate.frame(from, to);
            long delay = dice.chance(0.01) ? 200_000_000L : dice.between(latencyNanos / 2, latencyNanos);
            lastArrival = Math.max(lastArrival, scheduler.now() + delay);
            scheduler.after(lastArrival - scheduler.now(), () -> arrive(stream, bytes, taken));
            frame = queue.take();
        }
    }

    private void arrive(long stream, List<byte[]> frame, BooleanSupplier taken) {
        if (stream == connection && !taken.getAsBoolean()) {
            reset();
        } else if (stream == connection) {
            arrived.add(frame);
            deliver();
        }
    }

    /** Delivers the arrived messages in order, on a thread of the receiver. */
    private void deliver() {
        if (!cut && !delivering && !arrived.isEmpty()) {
            delivering = true;
            long stream = connection;
            to.run(() -> {
                while (stream == connection && !cut && !arrived.isEmpty()) {
                    to.received(from, envelopes(arrived.remove()));
                }
                if (stream == connection) {
                    delivering = false;
                }
            });
        }
    }

    private List<Envelope> envelopes(List<byte[]> frame) {
        List<Envelope> envelopes = new ArrayList<>(frame.size());
        for (byte[] bytes : frame) {
            scheduler.trace(Arrays.hashCode(bytes));
            try {
                Message message = MessageCodec.decode(PeerMessage.parseFrom(bytes));
                envelopes.add(new Envelope(Host.CLUSTER, from.id(), to.id(), Envelope.PROTOCOL_VERSION, message));
            } catch (InvalidProtocolBufferException impossible) {
                throw new IllegalStateException(impossible);
            }
        }
        return envelopes;
    }

    /** Closes the connection. Opens a new one soon if both ends run and the link is not cut. */
    void reset() {
        connection++;
        connected = false;
        delivering = false;
        queue.clear();
        arrived.clear();
        long attempt = connection;
        scheduler.after(dice.between(10_000_000L, 300_000_000L), () -> connect(attempt));
    }

    private void connect(long attempt) {
        if (attempt != connection) {
            return;
        }
        if (cut || !from.isUp() || !to.isUp() || !gate.connects(from, to)) {
            scheduler.after(dice.between(50_000_000L, 500_000_000L), () -> connect(attempt));
            return;
        }
        connected = true;
        lastArrival = scheduler.now();
    }

    /** Blocks all messages. TCP buffers them for some time, then the connection closes. */
    void cut() {
        if (!cut) {
            cut = true;
            long number = ++cuts;
            scheduler.after(PROBE_TIMEOUT_NANOS, () -> {
                if (cut && number == cuts) {
                    reset();
                }
            });
        }
    }

    void heal() {
        if (cut) {
            cut = false;
            deliver();
        }
    }

    boolean isCut() {
        return cut;
    }
}
