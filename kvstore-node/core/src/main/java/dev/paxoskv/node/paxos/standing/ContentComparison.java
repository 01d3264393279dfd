package dev.paxoskv.node.paxos.standing;

import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Verdict.Trust;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the keys and values that members store (protocol, "Stored data"). The content of a revision never changes, so two
 * hashes of one revision are comparable whenever they were computed, and no others are.
 *
 * <p>A member is outvoted if a majority agrees on another hash, and tied if no hash has a majority. Scans end at different times, so
 * a difference becomes a tie only when the connected members cannot confirm this one, or have not done so in time. Not thread-safe.
 */
public final class ContentComparison {
    /** How long a difference waits for witnesses. That covers a slower scan, or two more rounds after a skipped one. */
    static final int WITNESS_SECONDS = 180;

    private final MemberId self;
    private final Predicate<Collection<MemberId>> isMajority;
    private final Set<MemberId> connected = new TreeSet<>();

    /** The last hash of each connected member, which may be ahead of this one's. */
    private final Map<MemberId, Hash> latest = new TreeMap<>();

    /** The hashes of the revision of {@link #own}, including that one. */
    private final Map<MemberId, Hash> votes = new TreeMap<>();

    private final Set<MemberId> differing = new TreeSet<>();
    private final Set<MemberId> conceding = new TreeSet<>();
    private boolean confirmed;

    /** How long the present difference may still wait. A witness that returns does not extend it. */
    private int secondsLeft = WITNESS_SECONDS;

    private @Nullable Hash own;
    private @Nullable Hash outvotedBy;

    /** The hash of all keys at a revision. */
    public record Hash(long revision, long value) {}

    /**
     * What outlives a process.
     *
     * @param disputes the members that differ, unless a majority has confirmed this one
     * @param outvotedBy the hash of a majority that this member did not get
     */
    public record State(List<MemberId> disputes, @Nullable Hash outvotedBy) {
        public static final State EMPTY = new State(List.of(), null);
    }

    ContentComparison(MemberId self, State saved, Predicate<Collection<MemberId>> isMajority) {
        this.self = self;
        this.isMajority = isMajority;
        differing.addAll(saved.disputes());
        outvotedBy = saved.outvotedBy();
        if (isUnconfirmed()) {
            secondsLeft = 0;
        }
    }

    State state() {
        return new State(confirmed ? List.of() : List.copyOf(differing), outvotedBy);
    }

    /** This member has read its data. If it was outvoted, only the hash of that majority clears it. */
    public void hashed(Hash hash) {
        if (outvotedBy == null || outvotedBy.equals(hash)) {
            outvotedBy = null;
            own = hash;
            votes.values().removeIf(vote -> vote.revision() != hash.revision());
            votes.put(self, hash);
            judge();
        }
    }

    /** Receives the last hash of a process that is known to be this member; null if it has none. */
    public void heard(MemberId member, @Nullable Hash hash) {
        if (hash == null) {
            latest.remove(member);
        } else {
            latest.put(member, hash);
            judge();
        }
    }

    /** A member says whether it is outvoted. If so, it contradicts nobody any more. */
    public void concedes(MemberId member, boolean isOutvoted) {
        if (isOutvoted) {
            forget(member);
            conceding.add(member);
        } else {
            conceding.remove(member);
        }
    }

    /** A second has passed outside the scans of this member. */
    public void tick() {
        if (isUnconfirmed() && secondsLeft > 0) {
            secondsLeft--;
        }
    }

    void connected(MemberId member) {
        connected.add(member);
    }

    void disconnected(MemberId member) {
        latest.remove(member);
        connected.remove(member);
        countWitnesses();
    }

    void forget(MemberId member) {
        latest.remove(member);
        votes.remove(member);
        differing.remove(member);
        conceding.remove(member);
        countWitnesses();
    }

    private void judge() {
        if (own != null && outvotedBy == null) {
            countVotes(own);
            countWitnesses();
        }
    }

    /** Ends the wait if no majority can confirm this member any more. */
    private void countWitnesses() {
        if (!isUnconfirmed()) {
            secondsLeft = WITNESS_SECONDS;
            return;
        }
        Set<MemberId> possible = new TreeSet<>(connected);
        possible.addAll(votes.keySet());
        possible.add(self);
        possible.removeAll(differing);
        if (!isMajority.test(possible)) {
            secondsLeft = 0;
        }
    }

    private void countVotes(Hash mine) {
        latest.forEach((member, hash) -> {
            if (hash.revision() == mine.revision()) {
                votes.put(member, hash);
            }
        });
        List<MemberId> agreeing = votersOf(mine);
        List<MemberId> against = new ArrayList<>(votes.keySet());
        against.removeAll(agreeing);
        // the only voter of a cluster is a majority, but no witness for itself
        Hash winner = votes.values().stream()
                .filter(hash -> votersOf(hash).size() > 1 && isMajority.test(votersOf(hash)))
                .findAny()
                .orElse(null);
        if (winner == null) {
            agreeing.forEach(differing::remove);
            differing.addAll(against);
            confirmed &= against.isEmpty();
            return;
        }
        differing.clear();
        confirmed = winner.equals(mine);
        if (confirmed) {
            differing.addAll(against);
        } else {
            outvotedBy = winner;
        }
    }

    private List<MemberId> votersOf(Hash hash) {
        return votes.keySet().stream()
                .filter(member -> hash.equals(votes.get(member)))
                .toList();
    }

    /** The last hash of this process. */
    public Optional<Hash> own() {
        return Optional.ofNullable(own);
    }

    /** The hash of a majority that this member did not get. */
    public Optional<Hash> outvotedBy() {
        return Optional.ofNullable(outvotedBy);
    }

    public Trust trust() {
        if (outvotedBy != null) {
            return Trust.OUTVOTED;
        }
        return isUnconfirmed() ? Trust.UNCONFIRMED : Trust.TRUSTED;
    }

    private boolean isUnconfirmed() {
        return !confirmed && !differing.isEmpty();
    }

    /** The members that contradict this one while no majority decides. The only voter is that majority against its learners. */
    List<MemberId> tiedWith() {
        return secondsLeft == 0 && !isMajority.test(List.of(self)) ? List.copyOf(differing) : List.of();
    }

    /** The members that store something else than this one, or than a majority. */
    List<MemberId> suspects() {
        return differing.isEmpty() && conceding.isEmpty()
                ? List.of()
                : Stream.concat(differing.stream(), conceding.stream())
                        .distinct()
                        .sorted()
                        .toList();
    }
}
