package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StateInstall;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.statemachine.store.StateSink;
import dev.paxoskv.node.statemachine.store.StateStore;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Generates the writes of a member deterministically. The batch of step n and the state after slot n are always the same. So
 * a check needs only the last step of the writer.
 */
public final class Workload {
    public static final Genesis GENESIS = new Genesis(
            new ClusterId(0x1234567890L),
            64,
            new Configuration(
                    1,
                    List.of(new Member(
                            new MemberId(7), "one", Member.Role.VOTER, "localhost:1", "localhost:2", "localhost:3"))));

    private static final byte[] FIRST_KEY = {};

    private Workload() {}

    /**
     * Returns the batch of step n, which starts at 1. It contains the next slots, and sometimes a promise, a learned entry,
     * or the chosen prefix.
     */
    public static List<LogRecord> batch(int step) {
        Random random = new Random(step * 31L);
        List<LogRecord> batch = new ArrayList<>();
        if (step % 5 == 1) {
            batch.add(new LogRecord.Promised(ballot(step)));
        }
        for (long slot = firstSlot(step); slot < firstSlot(step + 1); slot++) {
            AcceptedEntry entry = new AcceptedEntry(slot, ballot(step), entry(slot, random));
            batch.add(random.nextInt(4) == 0 ? new LogRecord.Learned(entry) : new LogRecord.Accepted(entry));
        }
        if (step % 3 == 0) {
            batch.add(new LogRecord.ChosenUpTo(firstSlot(step) - 1));
        }
        if (step % 7 == 0) {
            long again = firstSlot(step + 1) - 1;
            batch.add(new LogRecord.Accepted(new AcceptedEntry(again, ballot(step + 1), entry(again, random))));
        }
        return batch;
    }

    /** Returns the votes of a step as a new leader repeats them. */
    static List<LogRecord> votesAgain(int step) {
        List<LogRecord> votes = new ArrayList<>();
        for (LogRecord change : batch(step)) {
            switch (change) {
                case LogRecord.Accepted vote -> votes.add(vote);
                case LogRecord.Learned(AcceptedEntry entry) -> votes.add(new LogRecord.Accepted(entry));
                case LogRecord.Promised _, LogRecord.ChosenUpTo _ -> {}
            }
        }
        return votes;
    }

    /** The first slot of step n; each step has one to three. */
    static long firstSlot(int step) {
        int before = step - 1;
        int rest = before % 3;
        return 1 + before + 3L * (before / 3) + rest * (rest + 1) / 2;
    }

    private static Ballot ballot(int step) {
        return new Ballot(1 + step / 5, new MemberId(7));
    }

    private static Entry entry(long slot, Random random) {
        if (slot % 29 == 0) {
            Configuration formed = GENESIS.configuration();
            return new Entry.Reconfiguration(new Configuration(formed.epoch() + slot, formed.members()));
        }
        byte[] payload = new byte[random.nextInt(20) == 0 ? 30_000 : random.nextInt(10, 2_000)];
        random.nextBytes(payload);
        return Entry.Batch.of(List.of(new Command(slot, 1, 1, payload)));
    }

    /** Applies a slot: usually overwrites a key, sometimes deletes one. */
    static void apply(long slot, StateStore state) {
        apply(slot, state, WritePattern.SPREAD);
    }

    static void apply(long slot, StateStore state, WritePattern pattern) {
        byte[] key = pattern.key(slot);
        if (!pattern.deletes(slot)) {
            byte[] value = new byte[pattern.valueBytes(slot)];
            new Random(slot).nextBytes(value);
            state.put(key, version(slot, value));
        } else if (state.info(key) != null) {
            state.put(key, Version.tombstone(slot, 0));
        }
        state.putMeta("applied", ByteBuffer.allocate(8).putLong(slot).array());
    }

    /** Applies every slot of the log that the state has not seen. */
    public static void applyAll(NodeStorage storage) {
        applyAll(storage, WritePattern.SPREAD);
    }

    public static void applyAll(NodeStorage storage, WritePattern pattern) {
        long last = storage.log().lastSlot();
        for (long slot = applied(storage.state()) + 1; slot <= last; slot++) {
            apply(slot, storage.state(), pattern);
        }
    }

    /** Installs the state after a slot. */
    static void install(long slot, StateInstall install) {
        install(slot, install, WritePattern.SPREAD);
    }

    static void install(long slot, StateInstall install, WritePattern pattern) {
        StateSink sink = install.state();
        VersionCursor versions = States.after(slot, pattern).versions(FIRST_KEY, Long.MAX_VALUE, null);
        while (versions.next()) {
            sink.add(versions.key(), versions.version());
        }
        sink.putMeta("applied", ByteBuffer.allocate(8).putLong(slot).array());
        install.complete(slot, Oracle.configurations(slot));
    }

    static Version version(long revision, byte[] value) {
        return new Version(revision, 0, revision, 1, 0, value);
    }

    static long applied(StateStore state) {
        return number(state, "applied");
    }

    /** Sets and publishes the compacted revision. As in a node, the next checkpoint saves it with the versions. */
    static void compactAt(long revision, StateStore state) {
        state.putMeta("compacted", ByteBuffer.allocate(8).putLong(revision).array());
        state.publish(revision);
    }

    /** Returns the revision of {@link #compactAt}, or 0 for a state that was never compacted. */
    static long compacted(StateStore state) {
        return number(state, "compacted");
    }

    private static long number(StateStore state, String name) {
        byte[] number = state.meta(name);
        return number == null ? 0 : ByteBuffer.wrap(number).getLong();
    }
}
