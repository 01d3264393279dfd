package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** Collects the effects of a step, and tracks the data that is being written to the disk. */
final class Outbox {
    private final ClusterId cluster;
    private final MemberId self;
    private final int version;
    private final ArrayDeque<Prefix> onItsWay = new ArrayDeque<>();
    private final DiskLatency disk = new DiskLatency();
    private final RoundTrips roundTrips = new RoundTrips();
    private final QuorumDelay quorumDelay = new QuorumDelay();
    private List<Effect> effects = new ArrayList<>();
    private boolean halted;
    private long issued;
    private long durable;
    private long chosenUpTo;
    private long chosenWritten;
    private long durableUpTo;

    /** The chosen prefix in this write or an earlier one, which a crash after the write does not lose. */
    private record Prefix(long write, long chosenUpTo) {}

    Outbox(ClusterId cluster, MemberId self, int version, long chosenUpTo) {
        this.cluster = cluster;
        this.self = self;
        this.version = version;
        this.chosenUpTo = chosenUpTo;
        this.chosenWritten = chosenUpTo;
        this.durableUpTo = chosenUpTo;
    }

    MemberId self() {
        return self;
    }

    /** The newest protocol version that this node supports. */
    int version() {
        return version;
    }

    /** The disk for the records. */
    DiskLatency disk() {
        return disk;
    }

    /** How long the peers take to respond. */
    RoundTrips roundTrips() {
        return roundTrips;
    }

    QuorumDelay quorumDelay() {
        return quorumDelay;
    }

    Envelope envelope(MemberId to, Message message) {
        return new Envelope(cluster, self, to, version, message);
    }

    void send(MemberId to, Message message) {
        assert !(message instanceof Message.Promise || message instanceof Message.Accepted)
                : "protocol rule 5: a promise or a vote does not wait for the disk";
        add(new Effect.Send(envelope(to, message)));
    }

    /** Adds an effect. After {@link Effect.Halt} there are no more, because the node stops. */
    void add(Effect effect) {
        if (halted) {
            return;
        }
        halted = effect instanceof Effect.Halt;
        effects.add(effect);
    }

    /**
     * Writes the records, then sends the messages. Without records it is a barrier: the messages wait for all earlier
     * writes.
     *
     * @return the number of the request
     */
    long persist(List<LogRecord> records, List<Envelope> sendAfterSync) {
        issued++;
        write(withChosenPrefix(records), sendAfterSync);
        return issued;
    }

    /** The number of the next write. */
    long nextPersist() {
        return issued + 1;
    }

    /** Every slot up to this one is chosen. This is written with the next records; losing it usually only costs time. */
    void chosenUpTo(long slot) {
        chosenUpTo = slot;
    }

    /**
     * Writes the chosen prefix now, up to this slot at least, if it is not yet written. Some members depend on it: a member
     * that has values but forgets that they are chosen needs other members to find out.
     */
    void writeChosenPrefix(long atLeast) {
        if (chosenWritten < Math.min(atLeast, chosenUpTo)) {
            issued++;
            write(List.of(chosenPrefix()), List.of());
        }
    }

    private void write(List<LogRecord> records, List<Envelope> sendAfterSync) {
        disk.issued(issued, records);
        add(new Effect.Persist(issued, records, List.copyOf(sendAfterSync)));
    }

    private List<LogRecord> withChosenPrefix(List<LogRecord> records) {
        if (records.isEmpty() || chosenUpTo == chosenWritten) {
            return List.copyOf(records);
        }
        List<LogRecord> all = new ArrayList<>(records.size() + 1);
        all.addAll(records);
        all.add(chosenPrefix());
        return List.copyOf(all);
    }

    private LogRecord chosenPrefix() {
        chosenWritten = chosenUpTo;
        onItsWay.addLast(new Prefix(issued, chosenUpTo));
        return new LogRecord.ChosenUpTo(chosenUpTo);
    }

    void persisted(long id, long micros) {
        assert id <= issued : "protocol rule 5: the driver reports write " + id + " of " + issued;
        disk.completed(id, micros);
        durable = Math.max(durable, id);
        while (!onItsWay.isEmpty() && onItsWay.getFirst().write <= durable) {
            durableUpTo = Math.max(durableUpTo, onItsWay.removeFirst().chosenUpTo);
        }
    }

    /** The chosen prefix as far as this node's disk has it and knows that it is chosen. */
    long durableUpTo() {
        return durableUpTo;
    }

    /** A snapshot up to this slot is durable. */
    void installed(long slot) {
        chosenUpTo = Math.max(chosenUpTo, slot);
        chosenWritten = Math.max(chosenWritten, slot);
        durableUpTo = Math.max(durableUpTo, slot);
    }

    /** Whether the write with this number, and all earlier ones, are durable. */
    boolean isDurable(long id) {
        return id <= durable;
    }

    List<Effect> take() {
        List<Effect> taken = effects;
        effects = new ArrayList<>();
        return taken;
    }

    void assertInvariants() {
        assert durableUpTo() <= chosenWritten : "protocol rule 10: reports a chosen prefix that it has not written";
    }
}
