package dev.paxoskv.node.server.undo;

import dev.paxoskv.node.data.undo.Cut;
import dev.paxoskv.node.data.undo.ErasureFile;
import dev.paxoskv.node.data.undo.MergePolicy;
import dev.paxoskv.node.data.undo.NewSegments;
import dev.paxoskv.node.data.undo.SegmentFile;
import dev.paxoskv.node.data.undo.UndoFiles;
import dev.paxoskv.node.data.undo.UnreadableSegmentException;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import dev.paxoskv.node.undo.Erasures;
import dev.paxoskv.node.undo.Span;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** The work on the files of a member's undo history, in short steps. One thread takes them. */
final class Keeper {
    private static final Logger LOG = Logger.getLogger(Keeper.class);

    /** With less space, nothing is recorded. */
    private static final int LEAST_BYTES = 4 << 10;

    /** A merged segment has at most this many runs, and at most this fraction of the space and of the retention. */
    private static final int MERGED_RUNS = 16;

    private static final int MERGED_SHARE = 16;

    /** Copies leave this fraction of the space free, so that they are not deleted and copied again. */
    private static final int SLACK_SHARE = 8;

    private static final long FAILURE_PAUSE_NANOS = Duration.ofSeconds(5).toNanos();

    private final UndoOptions options;
    private final Surroundings around;
    private final UndoFiles files;
    private final ErasureFile erasures;
    private final LongSupplier room;
    private final NewSegments segments;
    private final Recorder recorder;
    private final Copier copier;

    /** The files that have no value which {@link #purged} erases. */
    private final Set<Long> clean = new HashSet<>();

    /** The files that a scrub has not read yet. */
    private final Deque<SegmentFile> unverified = new ArrayDeque<>();

    private volatile boolean wantsScrub;
    private Erasures purged = Erasures.NONE;
    private long resumesNanos;
    private boolean isFailing;

    /** @param beforeWork can end a long step with an exception */
    Keeper(
            UndoOptions options,
            Surroundings around,
            UndoFiles files,
            ErasureFile erasures,
            LongSupplier room,
            Runnable beforeWork) {
        this.options = options;
        this.around = around;
        this.files = files;
        this.erasures = erasures;
        this.room = room;
        segments = new NewSegments(files, erasures::known, around.random(), room, beforeWork);
        recorder = new Recorder(files, segments, around, options.runBytes());
        copier = new Copier(files, segments, erasures, around);
        resumesNanos = around.nanoTime().getAsLong();
    }

    Copier copier() {
        return copier;
    }

    /** Takes one step of each kind of work, and returns whether more is due. */
    boolean step() {
        if (around.nanoTime().getAsLong() - resumesNanos < 0) {
            return false;
        }
        try {
            files.expire(expiry());
            files.shrinkTo(room.getAsLong());
            boolean more = work();
            files.storeCut();
            isFailing = false;
            return more;
        } catch (UnreadableSegmentException unreadable) {
            return drop(unreadable) || pause(unreadable.getCause());
        } catch (ReadView.ExpiredException | DamagedStateException _) {
            return false; // the next step gets another state
        } catch (IOException e) {
            return pause(e);
        }
    }

    private boolean pause(@Nullable IOException failure) {
        if (!isFailing) {
            LOG.warnf(
                    "cannot update the undo history, and will try again: %s",
                    Causes.of(Objects.requireNonNull(failure)));
        }
        isFailing = true;
        resumesNanos = around.nanoTime().getAsLong() + FAILURE_PAUSE_NANOS;
        return false;
    }

    private boolean work() throws IOException {
        boolean more = purge();
        more |= verify();
        ReadView view = around.state().get();
        if (view == null) {
            return more;
        }
        more |= copier.step(Math.max(1, view.kept().state().compactRevision()), this::isWanted);
        view = around.state().get(); // the step before may have waited for the network
        more |= view != null && recorder.step(view, room.getAsLong() >= LEAST_BYTES);
        return merge() || more;
    }

    /** Deletes a segment if it is lost, so that the copy of another member takes its place, and returns whether it is. Thread-safe. */
    boolean drop(UnreadableSegmentException unreadable) {
        if (unreadable.isLost() && files.drop(unreadable.file(), Cut.Cause.DAMAGE)) {
            Span lost = unreadable.file().span();
            LOG.warnf(
                    "the undo history lacks revisions %d to %d, until it has copied them from another member: %s",
                    lost.after() + 1, lost.last(), unreadable.getMessage());
            copier.hurry();
        }
        return unreadable.isLost();
    }

    /** Lets the next steps read all files, to find damage while other members have the same changes. Thread-safe. */
    void scrub() {
        wantsScrub = true;
    }

    private boolean verify() {
        if (wantsScrub) {
            wantsScrub = false;
            unverified.clear();
            unverified.addAll(files.segments());
        }
        SegmentFile next = unverified.poll();
        if (next != null) {
            segments.verify(next);
        }
        return next != null;
    }

    private long expiry() {
        return options.isOn()
                ? around.millis().getAsLong() - options.retention().toMillis()
                : Long.MAX_VALUE;
    }

    private boolean isWanted(SegmentFile file) {
        long newer = files.segments().stream()
                .filter(each -> each.span().last() > file.span().last())
                .mapToLong(SegmentFile::bytes)
                .sum();
        long most = room.getAsLong();
        boolean isExpired = file.recorded().lastMillis() < expiry();
        boolean fits = newer + file.bytes() <= most - most / SLACK_SHARE;
        if (isExpired || !fits) {
            files.skip(file.span().last(), isExpired ? Cut.Cause.RETENTION : Cut.Cause.SPACE);
        }
        return !isExpired && fits;
    }

    @SuppressWarnings("ReferenceEquality") // the same object until there is a new erasure
    private boolean purge() throws IOException {
        Erasures known = erasures.known();
        if (known != purged) {
            purged = known;
            clean.clear();
        }
        List<SegmentFile> affected = files.segments().stream()
                .takeWhile(file -> !known.after(file.span().after()).isEmpty())
                .toList();
        clean.retainAll(affected.stream().map(SegmentFile::id).collect(Collectors.toSet()));
        Optional<SegmentFile> next = affected.reversed().stream()
                .filter(file -> !clean.contains(file.id()))
                .findFirst();
        if (next.isPresent()) {
            segments.purge(next.get());
            clean.add(next.get().id());
        }
        return next.isPresent();
    }

    private boolean merge() throws IOException {
        List<SegmentFile> some = new MergePolicy(
                        (long) MERGED_RUNS * options.runBytes(),
                        room.getAsLong() / MERGED_SHARE,
                        options.retention().toMillis() / MERGED_SHARE)
                .choose(files.segments());
        if (!some.isEmpty()) {
            segments.merge(some);
        }
        return !some.isEmpty();
    }
}
