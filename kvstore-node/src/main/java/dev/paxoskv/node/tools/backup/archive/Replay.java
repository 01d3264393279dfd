package dev.paxoskv.node.tools.backup.archive;

import dev.paxoskv.node.apply.EntryApplier;
import dev.paxoskv.node.data.codec.OperationCodec;
import dev.paxoskv.node.data.snapshot.CapturedFrames;
import dev.paxoskv.node.data.snapshot.FrameSource;
import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.data.snapshot.SnapshotReader;
import dev.paxoskv.node.data.snapshot.SnapshotSink;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.statemachine.CapturedState;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.FollowOperation.ApplyRevisions;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Outcome;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A past state: a snapshot of an archive, and the log after it, applied with the code of a node. The state is in a temporary
 * directory, so it needs the memory of a node and no more. Each chain hash that the cluster recorded on the way is compared.
 * Used by one thread.
 */
public final class Replay implements AutoCloseable {
    private static final int GROUP_BYTES = 1 << 20;
    private static final int COMPACTION_SLICE = 2_000;

    private final ArchiveFiles files;
    private final Scratch scratch;
    private final Genesis genesis;
    private final StateMachine machine;
    private final EntryApplier applier;
    private final LogCursor log;
    private long applied;
    private long millis;
    private long commands;
    private int commandsOfSlot;
    private long comparedHashes;
    private @Nullable Step stoppedAt;

    /** Sees each command right after it was applied. */
    interface Observer {
        /** Returns false to end the replay for good, even inside a slot. */
        boolean applied(Operation operation, Outcome outcome);
    }

    /** A place in the log: after the slots before this one, and after some of its commands. */
    record Place(long slot, int commands) {}

    /** A command that a replay has applied, with the time of its slot. */
    record Step(Command command, Operation operation, long millis) {}

    /** Leaves the applier in the middle of a batch. */
    private static final class Stop extends RuntimeException {
        Stop() {
            super(null, null, false, false);
        }
    }

    private Replay(ArchiveFiles files, RestoreWindow window, Scratch scratch, SnapshotHeader header, long baseMillis) {
        this.files = files;
        this.scratch = scratch;
        this.genesis = header.genesis();
        this.machine = new StateMachine(scratch.storage().state(), Limits.DEFAULT);
        this.applier = new EntryApplier(
                machine, genesis, header.configurations(), command -> OperationCodec.decode(command.payload()));
        this.log = new LogCursor(files, window.segments());
        this.applied = header.slot();
        this.millis = baseMillis;
    }

    /** Starts with the newest snapshot before a target that is intact. */
    static Replay towards(ArchiveFiles files, ReplayPoint target, Path workDirectory, Consumer<String> warnings)
            throws IOException {
        List<Part.Snapshot> bases = target.bases();
        for (Part.Snapshot base : bases.subList(0, bases.size() - 1)) {
            try {
                return of(files, target.window(), base, workDirectory);
            } catch (DamagedFileException damage) {
                warnings.accept(damage.getMessage() + ". Starting from the snapshot before it");
            }
        }
        return of(files, target.window(), bases.getLast(), workDirectory);
    }

    /** Starts with the state of a snapshot of a window. */
    static Replay of(ArchiveFiles files, RestoreWindow window, Part.Snapshot base, Path workDirectory)
            throws IOException {
        Scratch scratch = Scratch.in(workDirectory);
        try {
            return new Replay(files, window, scratch, scratch.load(files, base), base.millis());
        } catch (IOException | RuntimeException e) {
            scratch.close();
            throw e;
        }
    }

    void advanceTo(long slot) throws IOException {
        boolean _ = advanceTo(slot, (_, _) -> true);
    }

    /** Applies the log up to a place, which ends the replay for good. */
    void advanceTo(Place place) throws IOException {
        advanceTo(place.slot() - 1);
        if (place.commands() > 0) {
            boolean _ = advanceTo(place.slot(), (_, _) -> commandsOfSlot < place.commands());
        }
    }

    /** The place before the command at which an observer ended the replay. */
    Place beforeLastCommand() {
        return new Place(applied, commandsOfSlot - 1);
    }

    /** The time of the command at which an observer ended the replay; 0 if none did. */
    long millisOfStop() {
        return stoppedAt == null ? 0 : stoppedAt.millis();
    }

    /** The command at which an observer ended the replay. */
    Step lastStep() {
        return Objects.requireNonNull(stoppedAt);
    }

    /**
     * Applies the revisions up to this one, if the next command copies several from etcd. Another replay must have shown that
     * the whole command succeeds. The leases that it ends stay, because it ends them last.
     */
    void applyPartOf(Step next, long revision) {
        Operation operation =
                next.operation() instanceof Operation.OnBehalf behalf ? behalf.operation() : next.operation();
        if (operation instanceof ApplyRevisions all && all.expectedRevision() < revision) {
            Operation part = new ApplyRevisions(
                    all.expected(),
                    all.attempt(),
                    all.source(),
                    all.expectedRevision(),
                    all.leases(),
                    all.revisions().subList(0, (int) (revision - all.expectedRevision())),
                    List.of());
            Command command = next.command();
            machine.apply(
                    command.session(),
                    command.sequence(),
                    command.lowWaterMark(),
                    new Operation.OnBehalf(Principal.NODE, part));
            machine.finishSlot(applied);
            millis = next.millis();
            commands++;
        }
    }

    /** Applies the log up to a slot. Returns false if the observer ended it. */
    boolean advanceTo(long slot, Observer observer) throws IOException {
        EntryApplier.Listener listener = new EntryApplier.Listener() {
            @Override
            public void applied(Command command, Operation operation, Outcome outcome) {
                commands++;
                commandsOfSlot++;
                if (!observer.applied(operation, outcome)) {
                    stoppedAt = new Step(command, operation, millis);
                    throw new Stop();
                }
            }
        };
        try {
            while (applied < slot) {
                applyGroup(log.segmentOf(applied + 1), slot, listener);
            }
            return true;
        } catch (Stop _) {
            machine.finishSlot(applied);
            return false;
        } catch (StorageException | CompletionException e) {
            throw scratch.explained(e);
        }
    }

    private void applyGroup(LogSegment segment, long upTo, EntryApplier.Listener listener) {
        assert segment.first() <= applied + 1 && applied < segment.last() : "a replay leaves out no slot";
        long last = Math.min(upTo, segment.last());
        for (long bytes = 0; applied < last && bytes < GROUP_BYTES; ) {
            Entry entry = segment.entry(++applied);
            apply(entry, listener);
            compare(segment.chainHashes().get(applied));
            bytes += entry.size();
        }
        machine.finishSlot(applied);
        do {
            checkpointIfDue();
        } while (machine.compactStep(COMPACTION_SLICE));
    }

    private void apply(Entry entry, EntryApplier.Listener listener) {
        boolean tooNew = entry instanceof Entry.Unknown
                || (entry instanceof Entry.Reconfiguration(Configuration next)
                        && next.featureLevel() > Envelope.PROTOCOL_VERSION);
        if (tooNew) {
            throw new ArchiveException(
                    "log entry " + applied + " is from a newer version of PaxosKV; use that version");
        }
        millis = LogSegment.millis(entry) == 0 ? millis : LogSegment.millis(entry);
        commandsOfSlot = 0;
        applier.apply(applied, entry, listener);
    }

    private void compare(@Nullable Long recorded) {
        if (recorded == null) {
            return;
        }
        if (recorded != machine.chainHash()) {
            throw new ArchiveException("the replay differs from cluster " + files.cluster() + " at log index " + applied
                    + ": the cluster recorded another hash. The log or the snapshot before it was changed");
        }
        comparedHashes++;
    }

    private void checkpointIfDue() {
        if (scratch.storage().wantsCheckpoint()) {
            machine.saveMeta();
            scratch.storage().checkpoint(applied).join();
        }
    }

    /** The state. It can be read until this is closed. */
    public ReadView view() {
        return machine.view();
    }

    /** Reads the whole state for its {@link StateMachine#stateHash()}. */
    public long stateHash() {
        return machine.stateHash();
    }

    /** The number of commands that were applied to the snapshot. */
    public long commands() {
        return commands;
    }

    long comparedHashes() {
        return comparedHashes;
    }

    /** The time of the state: the last stamp that was applied, or else the time of the snapshot. */
    public long millis() {
        return millis;
    }

    /** For an observer: the changes from a revision on, with those of the command that it sees. */
    VersionCursor changes(long fromRevision) {
        return scratch.storage().state().changes(fromRevision, 0);
    }

    /** For an observer: the version of a key that a change of its command has replaced. */
    Optional<Version> before(byte[] key, long revision) {
        return Optional.ofNullable(scratch.storage().state().at(revision - 1).get(key));
    }

    /** Passes the state on as a snapshot. */
    public void copyTo(SnapshotSink sink) {
        CapturedState state = machine.capture();
        SnapshotHeader header = SnapshotHeader.of(
                state, genesis, applier.configurationsNeededBehind(applied), Limits.DEFAULT, applied, 0);
        try (FrameSource source = new CapturedFrames(state, header)) {
            SnapshotReader reader = new SnapshotReader(sink);
            while (!reader.isComplete()) {
                reader.accept(source.read(reader.position()).bytes());
            }
        }
    }

    /** Deletes the state. */
    @Override
    public void close() {
        scratch.close();
    }
}
