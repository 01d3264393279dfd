package dev.paxoskv.node.paxos.standing;

import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The few digests of a member's history that suffice to find a fork of any age (protocol, "Different data").
 *
 * <p>Of all slots from a fork to the end of the shorter branch, one is divisible by the highest power of two. The shorter
 * branch has it among its <em>rungs</em>: its last slot, rounded down to each power. The longer branch has it among its
 * <em>anchors</em>: the slots at which it can have forked, rounded up to each power. At least one branch begins with a
 * new leader, and thus with no-ops. If only the shorter one does, the longer one lacks its <em>turn</em>, where no-ops begin or end.
 */
final class Digests {
    private static final int RECENT = 4096;

    /**
     * Older anchors are dropped. A member with different data that returns after dozens of elections may therefore find
     * no common slot. If it then needs a snapshot, that replaces its data without an alarm.
     */
    private static final int MAX_ANCHORS = 512;

    private static final Digest NONE = new Digest(0, 0);

    private final long[] recentSlots = new long[RECENT];
    private final long[] recentHashes = new long[RECENT];
    private final Digest[] rungs = new Digest[Long.SIZE];
    private final NavigableMap<Long, Long> anchors = new TreeMap<>();
    private long applied;
    private Kind last = Kind.UNKNOWN;
    private Digest turn = NONE;

    /** Each turn after this slot is an anchor. */
    private long completeAfter;

    private int powerOfNextAnchor;

    /** What a slot has. A state that was loaded does not tell. */
    enum Kind {
        NO_OP,
        OTHER,
        UNKNOWN
    }

    Digests(List<Digest> saved, long completeAfter) {
        this.completeAfter = completeAfter;
        Arrays.fill(rungs, NONE);
        for (Digest digest : saved) {
            if (digest.isTurn()) {
                turn = digest;
            } else {
                climb(digest);
                anchor(digest);
            }
        }
    }

    /** Adds the digest of a positive slot. After a start, the slots since the last checkpoint come again. */
    void add(Digest digest, Kind kind) {
        long slot = digest.slot();
        boolean follows = kind != Kind.UNKNOWN && slot == applied + 1;
        if (!follows && slot > newest().slot()) {
            completeAfter = slot;
        }
        if (slot <= newest().slot() && contradict(digest)) {
            startAnewAt(slot);
        }
        if (follows && last != Kind.UNKNOWN && kind != last && slot > turn.slot()) {
            turn = new Digest(slot, digest.hash(), true);
        }
        if (kind != last || !follows) {
            powerOfNextAnchor = 0;
        }
        if (power(slot) >= powerOfNextAnchor) {
            powerOfNextAnchor = power(slot) + 1;
            anchor(digest);
        }
        climb(digest);
        recentSlots[index(slot)] = slot;
        recentHashes[index(slot)] = digest.hash();
        applied = slot;
        last = kind;
    }

    /** A replay or a snapshot has replaced the state that these digests describe. */
    private void startAnewAt(long slot) {
        anchors.clear();
        completeAfter = slot;
        turn = NONE;
        Arrays.fill(recentSlots, 0);
        Arrays.fill(rungs, NONE);
    }

    private void climb(Digest digest) {
        for (int power = power(digest.slot()); power >= 0 && rungs[power].slot() < digest.slot(); power--) {
            rungs[power] = digest;
        }
    }

    /** Keeps a digest for long. */
    void anchor(Digest digest) {
        anchors.put(digest.slot(), digest.hash());
        if (anchors.size() > MAX_ANCHORS) {
            completeAfter = Math.max(completeAfter, anchors.pollFirstEntry().getKey());
        }
    }

    Optional<Digest> at(long slot) {
        if (slot <= 0) {
            return Optional.empty();
        }
        if (recentSlots[index(slot)] == slot) {
            return Optional.of(new Digest(slot, recentHashes[index(slot)]));
        }
        return rungs[power(slot)].slot() == slot
                ? Optional.of(rungs[power(slot)])
                : Optional.ofNullable(anchors.get(slot)).map(hash -> new Digest(slot, hash));
    }

    boolean contradict(Digest other) {
        Digest own = at(other.slot()).orElse(null);
        return own == null
                ? other.isTurn() && other.slot() > completeAfter && other.slot() <= newest().slot()
                : own.hash() != other.hash();
    }

    long completeAfter() {
        return completeAfter;
    }

    /** The last slot that this process has applied. */
    long applied() {
        return applied;
    }

    /** Has slot 0 if there is none. */
    Digest newest() {
        return rungs[0];
    }

    /** The rungs and the last turn. */
    Stream<Digest> summary() {
        return Stream.concat(Arrays.stream(rungs), Stream.of(turn))
                .filter(each -> each.slot() > 0)
                .distinct();
    }

    List<Digest> toSave() {
        return Stream.concat(
                        anchors.entrySet().stream().map(each -> new Digest(each.getKey(), each.getValue())), summary())
                .distinct()
                .toList();
    }

    private static int power(long slot) {
        return Long.numberOfTrailingZeros(slot);
    }

    private static int index(long slot) {
        return (int) (slot % RECENT);
    }
}
