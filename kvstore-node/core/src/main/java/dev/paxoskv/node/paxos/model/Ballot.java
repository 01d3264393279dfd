package dev.paxoskv.node.paxos.model;

/**
 * A ballot number. Ballots are totally ordered, and each belongs to one member, so two members never propose under the same
 * ballot. Lamport, <em>Paxos Made Simple</em>, section 2.2.
 *
 * @param round the counter, at least 0; the round of a new ballot is above all rounds that its owner has seen
 * @param member the owner
 */
public record Ballot(long round, MemberId member) implements Comparable<Ballot> {

    /** Below every proposed ballot. Stands for "nothing promised" and "nothing accepted". */
    public static final Ballot ZERO = new Ballot(0, MemberId.NONE);

    @Override
    public int compareTo(Ballot other) {
        int byRound = Long.compare(round, other.round);
        return byRound != 0 ? byRound : member.compareTo(other.member);
    }

    /** Whether this ballot is above the other. */
    public boolean isAbove(Ballot other) {
        return compareTo(other) > 0;
    }

    /** Whether this ballot is below the other. */
    public boolean isBelow(Ballot other) {
        return compareTo(other) < 0;
    }

    /** Returns the greater of the two. */
    public static Ballot max(Ballot a, Ballot b) {
        return a.isAbove(b) ? a : b;
    }

    /** Runs for every message. The generated method of a record is slow until the JVM has optimized it. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Ballot that && round == that.round && member.value() == that.member.value();
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(round) + member.hashCode();
    }

    @Override
    public String toString() {
        return round + "@" + member;
    }
}
