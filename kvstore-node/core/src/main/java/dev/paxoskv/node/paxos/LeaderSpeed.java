package dev.paxoskv.node.paxos;

/**
 * What each batch of writes would wait for if a member led. One comparison decides both whether a leader hands over, and whether
 * a member with a higher priority may take over, so that the two never undo each other.
 *
 * @param writeMicros the usual duration of a write on its disk; 0 if unknown
 * @param quorumMillis its {@link QuorumDelay}; 0 if unknown
 * @param badLinks whether its links are bad
 */
record LeaderSpeed(long writeMicros, int quorumMillis, boolean badLinks) {
    /** A leader hands over to a member that is faster by this factor. */
    static final int SLOW_FACTOR = 10;

    /** The factor below which a member no longer counts as slow. */
    static final int GOOD_FACTOR = 5;

    /** A shorter wait is no reason for a leadership transfer, however fast other members are. */
    private static final long GOOD_MICROS = 2_000;

    /** A member that takes so much longer to reach a majority is not just unlucky. */
    private static final long FAR_MICROS = 80_000;

    /** Only the difference between the links counts, because no leader avoids the rest. */
    boolean isSlowerThan(LeaderSpeed other, int factor) {
        long longerMicros =
                quorumMillis == 0 || other.quorumMillis == 0 ? 0 : 1000L * (quorumMillis - other.quorumMillis);
        long own = writeMicros + (hasWorseLinksThan(other) ? longerMicros : 0);
        long others = other.writeMicros + (-longerMicros >= FAR_MICROS ? -longerMicros : 0);
        return other.writeMicros > 0 && own >= GOOD_MICROS && own >= factor * others;
    }

    boolean hasWorseLinksThan(LeaderSpeed other) {
        return badLinks && !other.badLinks && QuorumDelay.isMuchLonger(quorumMillis, other.quorumMillis);
    }

    long micros() {
        return writeMicros + 1000L * quorumMillis;
    }
}
