package dev.paxoskv.node.paxos.model;

/**
 * The identity of a data directory: a random 64-bit number, created with the directory and never used again.
 *
 * <p>Ballots and votes belong to member ids. The name, number and address of a node are only labels: a node that returns
 * with an empty disk is a new member. A directory that claims a {@linkplain Member.Reservation reserved} id uses that one.
 *
 * @param value the number; {@code 0} is never a member
 */
public record MemberId(long value) implements Comparable<MemberId> {

    /** No member: the owner of {@link Ballot#ZERO}. */
    public static final MemberId NONE = new MemberId(0);

    /** Orders by the unsigned number. */
    @Override
    public int compareTo(MemberId other) {
        return Long.compareUnsigned(value, other.value);
    }

    /** Written by hand for the reason given in {@link Ballot#equals}. */
    @Override
    public boolean equals(Object other) {
        return other instanceof MemberId that && value == that.value;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(value);
    }

    /** Returns the number as 16 hexadecimal digits, as in all interfaces of PaxosKV. */
    @Override
    public String toString() {
        return String.format("%016x", value);
    }

    /**
     * Parses the result of {@link #toString()}.
     *
     * @throws NumberFormatException if the text is not a hexadecimal 64-bit number
     */
    public static MemberId parse(String text) {
        return new MemberId(Long.parseUnsignedLong(text, 16));
    }
}
