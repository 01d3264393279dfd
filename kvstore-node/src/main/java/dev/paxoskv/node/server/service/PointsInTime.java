package dev.paxoskv.node.server.service;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.model.Stamp;
import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.server.replica.LogService;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.StoreException;
import dev.paxoskv.node.server.service.TimeException.Kind;
import dev.paxoskv.node.statemachine.Author;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.RevisionTimes;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.undo.History;
import dev.paxoskv.node.undo.HistoryTimes;
import dev.paxoskv.node.undo.MissingHistoryException;
import dev.paxoskv.node.undo.Origin;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Finds the revisions of times, by the rules of {@link RevisionTimes}. Every client that has logged in may ask.
 *
 * <p>A time gets its exact state or none, because a revert to an earlier one would undo good writes. A distance names no exact
 * instant, so it goes back to the start of its span.
 */
public final class PointsInTime {

    /** How far the clock of a client may be ahead when it names the present. */
    private static final Duration CLIENT_SKEW = Duration.ofSeconds(1);

    private final Access access;
    private final LogService log;
    private final PastReads past;

    PointsInTime(Access access, LogService log, PastReads past) {
        this.past = past;
        this.access = access;
        this.log = log;
    }

    /** A revision that can be read, the second in which it was written if that is known, who made it, and the last compaction. */
    public record Point(long revision, @Nullable Instant time, Author author, long compactRevision) {}

    /** Finds the revision of a point. Fails with a {@link TimeException} or a {@link StoreException} if it cannot be read. */
    public CompletableFuture<Point> resolve(RequestContext request, PointInTime point, Consistency consistency) {
        return access.read(request, consistency, view -> {
            view.authorization().requireLogin();
            long revision = revision(view, point, log.clock());
            return new Point(revision, timeOf(view.times(), revision), view.authorOf(revision), view.compactRevision());
        });
    }

    /** The same, but it also finds the points that only the undo history has. */
    public CompletableFuture<Point> describe(RequestContext request, PointInTime point, Consistency consistency) {
        return resolve(request, point, consistency)
                .exceptionallyCompose(failure -> !isTooOld(failure)
                        ? CompletableFuture.failedFuture(failure)
                        : past.ofChanges(request, consistency, history -> {
                            Origin origin = new HistoryTimes(history).originOf(recorded(history, point, false));
                            return new Point(origin.revision(), timeOf(origin), origin.author(), history.compacted());
                        }));
    }

    /**
     * Finds the revision of a point for an undo, which checks that it has the later changes.
     *
     * @param point null for the current state
     * @param orStart whether a time before the first write leads to the empty store
     */
    CompletableFuture<Long> revisionOf(RequestContext request, @Nullable PointInTime point, boolean orStart) {
        return access.read(request, Consistency.LINEARIZABLE, view -> {
                    view.authorization().requireLogin();
                    if (point instanceof PointInTime.Revision(long revision) && revision <= view.revision()) {
                        return revision;
                    }
                    boolean isEmpty = orStart && view.revision() == 1 && !(point instanceof PointInTime.Revision);
                    return point == null || isEmpty ? view.revision() : revision(view, point, log.clock());
                })
                .exceptionallyCompose(failure ->
                        point != null && (isTooOld(failure) || (orStart && is(Kind.BEFORE_START, failure)))
                                ? past.ofChanges(
                                        request, Consistency.LINEARIZABLE, history -> recorded(history, point, orStart))
                                : CompletableFuture.failedFuture(failure));
    }

    static void requireOrder(long older, long newer) {
        if (older > newer) {
            throw new TimeException(
                    Kind.BACKWARDS,
                    "the older point is revision " + older + ", which is after the newer one, " + newer);
        }
    }

    private static boolean isTooOld(Throwable failure) {
        return is(Kind.TOO_EARLY, failure)
                || (failure.getCause() instanceof StoreException rejected
                        && rejected.failure().code() == ErrorCode.COMPACTED);
    }

    private static boolean is(Kind kind, Throwable failure) {
        return failure.getCause() instanceof TimeException rejected && rejected.kind() == kind;
    }

    private long recorded(History history, PointInTime point, boolean orStart) {
        return switch (point) {
            case PointInTime.Revision(long revision) -> revision;
            case PointInTime.Time(Instant time) -> recordedAt(history, time, orStart);
            case PointInTime.Ago(Duration distance) ->
                recordedAt(history, ago(distance, log.clock()).truncatedTo(ChronoUnit.SECONDS), orStart);
        };
    }

    private static long recordedAt(History history, Instant time, boolean orStart) {
        HistoryTimes times = new HistoryTimes(history);
        long millis = time.toEpochMilli();
        return switch (times.at(millis).orElse(null)) {
            case RevisionTimes.Found(long revision) -> revision;
            case RevisionTimes.Uncertain doubt -> throw uncertain(time, doubt);
            case null, default -> {
                if (orStart && history.oldest() == 1 && times.originOf(2).millis() > millis - 1000) {
                    yield 1;
                }
                throw new MissingHistoryException(time.toString(), millis);
            }
        };
    }

    /** Returns null if the time is unknown. */
    public static @Nullable Instant timeOf(Origin origin) {
        return origin.millis() == 0 ? null : Instant.ofEpochMilli(origin.millis());
    }

    /** Returns the second in which a revision was written; null if that is unknown. */
    public static @Nullable Instant timeOf(RevisionTimes times, long revision) {
        OptionalLong millis = times.timeOf(revision);
        return millis.isPresent() ? Instant.ofEpochMilli(millis.getAsLong()) : null;
    }

    private static long revision(ReadView view, PointInTime point, Stamp clock) {
        return switch (point) {
            case PointInTime.Revision(long revision) -> readable(view, revision);
            case PointInTime.Time(Instant time) -> exactlyAt(view, time, clock);
            case PointInTime.Ago(Duration distance) ->
                distance.isZero() ? view.revision() : revisionAt(view, ago(distance, clock), clock);
        };
    }

    /** Returns the revision, or throws a {@link StoreException} if the view cannot read it. */
    static long readable(ReadView view, long revision) {
        if (revision > view.revision() || revision < view.compactRevision()) {
            throw new StoreException(
                    revision > view.revision() ? ErrorCode.FUTURE_REVISION : ErrorCode.COMPACTED, view.revision());
        }
        return revision;
    }

    private static Instant ago(Duration distance, Stamp clock) {
        long millis = clock.millis() - distance.toMillis();
        if (clock.jumpMillis() != 0 && millis <= clock.jumpMillis()) {
            throw new TimeException(
                    Kind.UNKNOWN,
                    "the clock of this node has jumped, so it cannot measure this distance; give a time or a revision");
        }
        return Instant.ofEpochMilli(millis);
    }

    private static long exactlyAt(ReadView view, Instant time, Stamp clock) {
        long revision = revisionAt(view, time, clock);
        view.times().around(time.toEpochMilli()).ifPresent(period -> {
            throw new TimeException(
                    Kind.UNKNOWN,
                    "the state at " + time + " is unknown, because " + period.explanation(Instant::ofEpochMilli));
        });
        return revision;
    }

    private static long revisionAt(ReadView view, Instant time, Stamp clock) {
        Instant now = Instant.ofEpochMilli(clock.millis());
        if (time.isAfter(now.plus(CLIENT_SKEW))) {
            throw new TimeException(Kind.FUTURE, time + " is in the future; the time of this node is " + now);
        }
        return switch (view.times().at(time.toEpochMilli(), clock.millis())) {
            case RevisionTimes.Found(long revision) -> {
                if (revision < view.compactRevision()) {
                    throw tooEarly(view, time, "revision " + view.compactRevision());
                }
                yield revision;
            }
            case RevisionTimes.TooEarly(long millis) ->
                throw tooEarly(view, time, Instant.ofEpochMilli(millis + 1).toString());
            case RevisionTimes.NoTimes() ->
                throw new TimeException(
                        Kind.UNKNOWN,
                        "no revision has a time yet: times start with the first write at feature level "
                                + FeatureLevel.STAMPS.number() + "; give a revision");
            case RevisionTimes.Uncertain doubt -> throw uncertain(time, doubt);
        };
    }

    private static TimeException uncertain(Instant time, RevisionTimes.Uncertain doubt) {
        return new TimeException(
                Kind.UNKNOWN,
                "the state at " + time + " is unknown, because a clock of the cluster was wrong between "
                        + Instant.ofEpochMilli(doubt.fromMillis()) + " and " + Instant.ofEpochMilli(doubt.toMillis())
                        + " or later; give a revision. The last revision before that period is " + doubt.revision());
    }

    private static TimeException tooEarly(ReadView view, Instant time, String start) {
        String finding = time + " is before the history of the store, which starts at " + start;
        if (view.compactRevision() > 1) {
            return new TimeException(Kind.TOO_EARLY, finding);
        }
        String cause = view.times().firstRevision() <= 1 ? "the cluster is younger" : "earlier revisions have no time";
        return new TimeException(Kind.BEFORE_START, finding + ": " + cause + ", and nothing was compacted");
    }
}
