package dev.paxoskv.node.tools.backup.archive;

import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.data.snapshot.SnapshotSink;
import dev.paxoskv.node.data.snapshot.StateFiller;
import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.platform.input.Times;
import dev.paxoskv.node.statemachine.Author;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.RevisionTimes;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.StateSink;
import dev.paxoskv.node.statemachine.store.StateStore;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A range of keys from a snapshot of PaxosKV or etcd, with the history that the snapshot has of them. The whole snapshot was
 * verified, but only these keys were kept, in a temporary directory. It answers as if the store had had no others, so
 * its users must read no others. Used by one thread.
 */
public final class LoadedSnapshot implements Backup, AutoCloseable {
    /** The origin of a snapshot of etcd, which has no id of a cluster. */
    public static final String ETCD = "etcd";

    private final Scratch scratch;
    private final ReadView view;
    private final Label label;
    private final Consumer<String> warnings;

    /** @param takenMillis 0 if it is unknown */
    private record Label(String origin, long takenMillis) {}

    /** The state in a snapshot of etcd. */
    public interface EtcdState {
        /** Passes on the whole state as that of a slot, or throws a {@link SnapshotException}. */
        void readInto(StateSink sink, long slot) throws IOException;
    }

    private LoadedSnapshot(Scratch scratch, Label label, Consumer<String> warnings) {
        this.scratch = scratch;
        this.view = new StateMachine(scratch.storage().state(), Limits.DEFAULT).view();
        this.label = label;
        this.warnings = warnings;
    }

    /**
     * Loads a snapshot of PaxosKV. The caller closes the result.
     *
     * @param snapshot passes on the whole snapshot, and throws unless it is intact
     * @param warnings receives what users should know about a result
     */
    public static LoadedSnapshot of(
            Consumer<SnapshotSink> snapshot, KeyRange keys, Path workDirectory, Consumer<String> warnings)
            throws IOException {
        return load(workDirectory, warnings, install -> {
            StateFiller filler = StateFiller.sameCluster(only(keys, install.state()), Limits.DEFAULT);
            snapshot.accept(filler.after(SnapshotHeader::requireSupported));
            SnapshotHeader header = filler.complete();
            install.complete(header.slot(), header.configurations());
            return new Label("cluster " + header.genesis().cluster(), header.takenMillis());
        });
    }

    /** The same for a snapshot of etcd. */
    public static LoadedSnapshot ofEtcd(EtcdState state, KeyRange keys, Path workDirectory, Consumer<String> warnings)
            throws IOException {
        return load(workDirectory, warnings, install -> {
            state.readInto(only(keys, install.state()), 1);
            install.complete(1, new TreeMap<>());
            return new Label(ETCD, 0);
        });
    }

    private static LoadedSnapshot load(Path workDirectory, Consumer<String> warnings, Scratch.Filling<Label> filling)
            throws IOException {
        Scratch scratch = Scratch.in(workDirectory);
        try {
            return new LoadedSnapshot(scratch, scratch.install(filling), warnings);
        } catch (IOException | RuntimeException e) {
            scratch.close();
            throw e;
        }
    }

    private static StateSink only(KeyRange keys, StateSink sink) {
        return new StateSink() {
            @Override
            public void expectRevisionOrder(long compactRevision) {
                sink.expectRevisionOrder(compactRevision);
            }

            @Override
            public void add(byte[] key, Version version) {
                if (contains(keys, key)) {
                    sink.add(key, version);
                }
            }

            @Override
            public void putMeta(String name, byte[] value) {
                sink.putMeta(name, value);
            }
        };
    }

    private static boolean contains(KeyRange keys, byte[] key) {
        return Keys.compare(keys.from(), key) <= 0 && Keys.isBefore(key, keys.to());
    }

    @Override
    public String kind() {
        return "snapshot";
    }

    @Override
    public String origin() {
        return label.origin();
    }

    @Override
    public String start() {
        return "revision " + oldest();
    }

    @Override
    public String end() {
        return "the snapshot ends at revision " + view.revision()
                + (label.takenMillis() == 0 ? "" : ", and was taken at " + Times.withAge(label.takenMillis()))
                + "; later changes are unknown to it";
    }

    private long oldest() {
        return Math.max(1, view.compactRevision());
    }

    @Override
    public PastKeys keysAt(@Nullable PointInTime point, Clock clock, Path workDirectory) {
        if (point == null) {
            return new PastKeys(view, view.revision(), () -> {});
        }
        long revision = revisionOf(point, clock);
        String name = point instanceof PointInTime.Revision
                ? "revision " + revision
                : Times.local(Points.millis(point, clock));
        if (revision > view.revision()) {
            throw new UnreachablePointException(name + " is too new: " + end());
        }
        if (revision < oldest()) {
            throw new UnreachablePointException(name + " is too old: the snapshot has the states of revisions "
                    + oldest() + " to " + view.revision());
        }
        if (point instanceof PointInTime.Time(Instant time) && time.toEpochMilli() < label.takenMillis()) {
            view.times().around(time.toEpochMilli()).ifPresent(period -> {
                throw new UnreachablePointException(
                        "the state at " + name + " is unknown, because " + period.explanation(Instant::ofEpochMilli));
            });
        }
        return new PastKeys(view, revision, () -> {});
    }

    /** Returns a revision that the snapshot does not have if the point is outside of it. */
    private long revisionOf(PointInTime point, Clock clock) {
        if (point instanceof PointInTime.Revision(long revision)) {
            return revision;
        }
        long millis = Points.millis(point, clock);
        long taken = label.takenMillis();
        if (taken == 0) {
            throw needsRevision("the snapshot has no times");
        }
        if (millis >= taken) {
            return millis == taken ? view.revision() : Long.MAX_VALUE;
        }
        return switch (view.times().at(millis, taken)) {
            case RevisionTimes.Found(long revision) -> revision;
            case RevisionTimes.TooEarly _ -> 0;
            case RevisionTimes.NoTimes _ -> throw needsRevision("the snapshot has no times of revisions");
            case RevisionTimes.Uncertain _ ->
                throw needsRevision("the state at " + Times.local(millis) + " is uncertain, because a clock jumped");
        };
    }

    private UnreachablePointException needsRevision(String reason) {
        return new UnreachablePointException(reason + "; give a revision from " + oldest() + " to " + view.revision());
    }

    @Override
    public void changes(
            byte[] prefix,
            Optional<PointInTime> from,
            Optional<PointInTime> to,
            Clock clock,
            Path workDirectory,
            ChangeLog.Reader reader) {
        long after = from.isPresent() ? revisionOf(from.get(), clock) : oldest();
        long upTo = to.isPresent() ? revisionOf(to.get(), clock) : Long.MAX_VALUE;
        if (after > upTo) {
            throw new ArchiveException(Points.BACKWARDS);
        }
        if (after < oldest()) {
            warnings.accept("the history in the snapshot begins after revision " + oldest());
        }
        long first = Math.clamp(after, oldest(), view.revision());
        long last = Math.clamp(upTo, first, view.revision());
        reader.reached(first);
        if (report(KeyRange.ofPrefix(prefix), first, last, reader)) {
            reader.reached(last);
        }
    }

    /** Returns false if the reader wants no more. */
    private boolean report(KeyRange keys, long after, long last, ChangeLog.Reader reader) {
        StateStore state = scratch.storage().state();
        VersionCursor changes = state.changes(after + 1, 0);
        while (changes.next() && changes.info().modRevision() <= last) {
            byte[] key = changes.key();
            if (!contains(keys, key)) {
                continue;
            }
            Version version = changes.version();
            ChangeLog.Change change = change(key, version);
            reader.replacing(
                    change,
                    () -> Optional.ofNullable(
                            state.at(version.modRevision() - 1).get(key)));
            if (!reader.changed(change)) {
                return false;
            }
        }
        return true;
    }

    /** A snapshot knows the second and the author of a revision, but not its request. */
    private ChangeLog.Change change(byte[] key, Version version) {
        Author author = view.authorOf(version.modRevision());
        return new ChangeLog.Change(
                view.times().timeOf(version.modRevision()).orElse(0),
                Objects.requireNonNullElse(author.user(), ""),
                author.leaseExpired() ? ChangeLog.EXPIRY : "",
                key,
                version);
    }

    /** Deletes the temporary directory. */
    @Override
    public void close() {
        scratch.close();
    }
}
