package dev.paxoskv.node.paxos.model;

/**
 * Where a member runs, and how much it should lead. It is a property of the process, and is not in the log.
 *
 * @param zone empty if it is unknown
 * @param host empty if it is unknown
 * @param leaderPriority a higher one is preferred
 */
public record Placement(String zone, String host, long leaderPriority) {
    public static final Placement NONE = new Placement("", "", 0);

    private static final int MAX_PRIORITY = 1000;

    /**
     * Checks the values.
     *
     * @throws IllegalArgumentException if one is invalid
     */
    public Placement {
        check("zone", zone);
        check("host", host);
        if (leaderPriority < 0 || leaderPriority > MAX_PRIORITY) {
            throw new IllegalArgumentException(
                    "the leader priority must be from 0 to " + MAX_PRIORITY + ", got " + leaderPriority);
        }
    }

    private static void check(String what, String name) {
        if (!name.matches("[\\w.:/-]{0,253}")) {
            throw new IllegalArgumentException(
                    "the " + what + " of a member must have at most 253 characters of A-Z a-z 0-9 . : / _ -");
        }
    }
}
