package dev.paxoskv.node.paxos.standing;

import dev.paxoskv.node.paxos.model.MemberId;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Lets the members hash the same revision, without a leader or a log entry. Any member begins a round, and all join the highest one
 * that they hear of. A mistake here can only waste a scan, because {@link ContentComparison} does not know rounds. Not thread-safe.
 */
public final class ContentRounds {
    /** Between two rounds, probes must have time to carry the last hashes. */
    private static final long SHORTEST_PAUSE_SECONDS = 2;

    /** A member whose scan hangs delays the next round by at most this time. */
    private static final long LONGEST_ROUND_SECONDS = 3600;

    private final Map<MemberId, Progress> peers = new TreeMap<>();
    private Progress own = new Progress(new Round(0, 0), true);
    private long roundSeconds;
    private long idleSeconds;
    private boolean requested;

    /** A request to hash a revision. The number tells rounds apart while nothing is written. */
    public record Round(long number, long revision) {
        boolean isAfter(Round other) {
            return number == other.number ? revision > other.revision : number > other.number;
        }
    }

    /** The highest round that a member knows, and whether it has completed or skipped it. */
    public record Progress(Round round, boolean isFinished) {}

    ContentRounds() {}

    public Progress progress() {
        return own;
    }

    /** The round for which this member owes a hash. */
    public Optional<Round> open() {
        return own.isFinished() ? Optional.empty() : Optional.of(own.round());
    }

    /** Receives the progress of a member; null if it takes no part, because it is gone or has not reported. */
    public void heard(MemberId member, @Nullable Progress progress) {
        if (progress == null) {
            peers.remove(member);
            return;
        }
        peers.put(member, progress);
        if (progress.round().isAfter(own.round())) {
            join(progress.round());
        }
    }

    /** This member has completed or skipped a round. */
    public void finished(Round round) {
        if (round.equals(own.round())) {
            own = new Progress(round, true);
        }
    }

    /** Asks for a round as soon as possible. */
    public void request() {
        requested = true;
    }

    /**
     * A second has passed. Begins a round if all connected members have been idle for the pause.
     *
     * @param revision the newest one of this member
     */
    public void tick(long revision, long pauseSeconds) {
        roundSeconds++;
        boolean awaitsPeer =
                roundSeconds < LONGEST_ROUND_SECONDS && !peers.values().stream().allMatch(own::equals);
        idleSeconds = !own.isFinished() || awaitsPeer ? 0 : idleSeconds + 1;
        if (!peers.isEmpty() && idleSeconds >= Math.max(SHORTEST_PAUSE_SECONDS, requested ? 0 : pauseSeconds)) {
            join(new Round(own.round().number() + 1, revision));
            requested = false;
        }
    }

    private void join(Round round) {
        own = new Progress(round, false);
        roundSeconds = 0;
        idleSeconds = 0;
    }
}
