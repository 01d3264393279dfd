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
import java.time.Duration;
import java.time.Instant;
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

    PointsInTime(Access access, LogService log) {
        this.access = access;
        this.log = log;
    }

    /** A revision that can be read, the second in which it was written if that is known, and who made it. */
    public record Point(long revision, @Nullable Instant time, Author author) {}

    /** Finds the revision of a point. Fails with a {@link TimeException} or a {@link StoreException} if it cannot be read. */
    public CompletableFuture<Point> resolve(RequestContext request, PointInTime point, Consistency consistency) {
        return access.read(request, consistency, view -> {
            view.authorization().requireLogin();
            long revision = revision(view, point, log.clock());
            return new Point(revision, timeOf(view.times(), revision), view.authorOf(revision));
        });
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
            case RevisionTimes.Uncertain(long revision, long from, long to) ->
                throw new TimeException(
                        Kind.UNKNOWN,
                        "the state at " + time + " is unknown, because a clock of the cluster was wrong between "
                                + Instant.ofEpochMilli(from) + " and " + Instant.ofEpochMilli(to)
                                + " or later; give a revision. The last revision before that period is " + revision);
        };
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
