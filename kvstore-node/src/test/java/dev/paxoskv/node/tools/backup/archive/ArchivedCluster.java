package dev.paxoskv.node.tools.backup.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.apply.EntryApplier;
import dev.paxoskv.node.data.codec.LogPage;
import dev.paxoskv.node.data.codec.OperationCodec;
import dev.paxoskv.node.data.snapshot.CapturedFrames;
import dev.paxoskv.node.data.snapshot.FrameSource;
import dev.paxoskv.node.data.snapshot.Rope;
import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.data.snapshot.SnapshotStream;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.model.Stamp;
import dev.paxoskv.node.statemachine.CapturedState;
import dev.paxoskv.node.statemachine.ImportedState;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.StateRestorer;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** A real state machine with its log and a clock, as the source of an archiver. */
public final class ArchivedCluster implements ArchiveSource {
    public static final long START = Instant.parse("2026-03-01T10:00:00Z").toEpochMilli();
    private static final long SESSION = 7;

    private final Genesis genesis;
    private final StateMachine machine;
    private final EntryApplier applier;
    private final List<Entry> entries = new ArrayList<>();
    private final SortedMap<Long, Long> chainHashes = new TreeMap<>();
    private final Map<Long, Long> stateHashes = new HashMap<>();
    private long firstSlot = 1;
    private long sequence;
    private long now = START;
    private long leaderOffset;
    private long jumpMillis;

    /** Creates a cluster with an empty log. */
    public ArchivedCluster(Genesis genesis) {
        this(genesis, new MemoryStateStore());
    }

    private ArchivedCluster(Genesis genesis, MemoryStateStore store) {
        machine = new StateMachine(store, Limits.DEFAULT);
        this.genesis = genesis;
        applier = new EntryApplier(
                machine, genesis, new TreeMap<>(), command -> OperationCodec.decode(command.payload()));
    }

    /** Creates a cluster that accepts writes. */
    public static ArchivedCluster withId(long id) {
        return on(new MemoryStateStore(), id);
    }

    /** Creates an empty copy of an etcd. */
    static ArchivedCluster following() {
        MemoryStateStore restored = new MemoryStateStore();
        new ImportedState().complete(StateRestorer.following(restored.sink()), Limits.DEFAULT, 0, 1, 0);
        return on(restored, 1);
    }

    private static ArchivedCluster on(MemoryStateStore store, long id) {
        Member only = new Member(new MemberId(1), "n1", Member.Role.VOTER, "n1:3000", "n1:4000", "n1:5000");
        ArchivedCluster cluster = new ArchivedCluster(
                new Genesis(
                        new ClusterId(id),
                        8,
                        new Configuration(1, List.of(only), List.of(), Envelope.PROTOCOL_VERSION)),
                store);
        cluster.write(new Operation.OpenSession(1, 1));
        return cluster;
    }

    public void append(Entry entry) {
        entries.add(entry);
        applier.apply(slot(), entry, EntryApplier.Listener.NONE);
        machine.finishSlot(slot());
        chainHashes.put(slot(), machine.chainHash());
        stateHashes.put(slot(), machine.stateHash());
    }

    /** Applies operations in one slot. */
    public void write(Operation... operations) {
        List<Command> commands = new ArrayList<>();
        for (Operation operation : operations) {
            sequence++;
            commands.add(new Command(SESSION, sequence, sequence, OperationCodec.encode(operation)));
        }
        append(Entry.Batch.of(commands, new Stamp(now + leaderOffset, jumpMillis)));
    }

    public static Operation.Put put(String key, String value) {
        return Operation.Put.of(key.getBytes(UTF_8), value.getBytes(UTF_8));
    }

    public long slot() {
        return entries.size();
    }

    public long revision() {
        return machine.view().revision();
    }

    public long stateHash(long slot) {
        return Objects.requireNonNull(stateHashes.get(slot));
    }

    /** Whether an archive can have a snapshot of the current state. */
    public boolean hasStamps() {
        SortedMap<Long, Configuration> known = applier.configurations();
        return (known.isEmpty() ? genesis.configuration() : known.lastEntry().getValue()).featureLevel()
                >= FeatureLevel.STAMPS.number();
    }

    public void dropLog() {
        firstSlot = slot() + 1;
    }

    public long now() {
        return now;
    }

    public void pass(Duration time) {
        now += time.toMillis();
    }

    /** Changes the clock of the leader, which notices it; or elects a leader with another clock. */
    void shiftLeaderClock(Duration by, boolean noticed) {
        jumpMillis = noticed ? now + leaderOffset + Math.max(0, by.toMillis()) : 0;
        leaderOffset += by.toMillis();
    }

    /** The right time. */
    public Clock clock() {
        InstantSource source = () -> Instant.ofEpochMilli(now);
        return source.withZone(ZoneOffset.UTC);
    }

    @Override
    public LogPage status() {
        return read(slot() + 1);
    }

    @Override
    public LogPage read(long from) {
        int start = (int) Math.min(from - 1, slot());
        int end = from < firstSlot ? start : Math.min(start + 50, entries.size());
        return new LogPage(
                genesis.cluster().value(),
                firstSlot,
                slot(),
                now,
                from,
                entries.subList(start, end),
                chainHashes.subMap(start + 1L, end + 1L));
    }

    @Override
    public InputStream snapshot() {
        CapturedState state = machine.capture();
        SnapshotHeader header =
                SnapshotHeader.of(state, genesis, applier.configurationsNeededBehind(slot()), Limits.DEFAULT, 1, now);
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (FrameSource frames = new CapturedFrames(state, header)) {
            SnapshotStream stream = new SnapshotStream(frames);
            for (Rope part = stream.next(); part != null; part = stream.next()) {
                file.writeBytes(part.toArray());
            }
        }
        return new ByteArrayInputStream(file.toByteArray());
    }
}
