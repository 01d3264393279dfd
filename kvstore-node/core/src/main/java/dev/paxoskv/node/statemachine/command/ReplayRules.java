package dev.paxoskv.node.statemachine.command;

import dev.paxoskv.node.feature.FeatureLevel;

/**
 * The rules of the state machine that depend on the feature level. A stored log must replay to the same state and hash, so a
 * command follows the rules of the level at its slot, and those of a released level never change.
 */
public final class ReplayRules {
    /** The limits for replies are divided by this from {@link FeatureLevel#SMALL_REPLIES} on. */
    private static final int REPLY_DIVISOR = 8;

    /** They are multiplied by this from {@link FeatureLevel#LARGE_REQUESTS} on, so that a reply can contain the largest value. */
    private static final int LARGE_REPLY_FACTOR = 3;

    private static final long UNLIMITED = Long.MAX_VALUE;

    private ReplayRules() {}

    /** Returns the limits with which commands are validated. */
    public static Limits validation(Limits limits, int level) {
        return FeatureLevel.LARGE_REQUESTS.isIn(level) ? limits.with(RequestSize.MOST) : limits;
    }

    /** Returns the limits of a command while it runs. */
    public static CommandBudget commandBudget(Limits limits, int level) {
        boolean limitsCost = FeatureLevel.COMMAND_COST.isIn(level);
        return new CommandBudget(
                replyLimit(limits.maxReplyBytes(), level),
                FeatureLevel.EXAMINED_KEYS.isIn(level) ? limits.maxExaminedKeys() : UNLIMITED,
                FeatureLevel.EXAMINED_BYTES.isIn(level) ? Limits.MAX_EXAMINED_BYTES : UNLIMITED,
                limitsCost ? validation(limits, level).maxRequestBytes() : UNLIMITED,
                limitsCost ? UNLIMITED : 0);
    }

    /** Returns the limits of a range delete outside a transaction. */
    public static CommandBudget rangeDeleteBudget(Limits limits, int level) {
        return new CommandBudget(replyLimit(limits.maxReplyBytes(), level), UNLIMITED, UNLIMITED, 0, 0);
    }

    /** Returns the size of a session's kept replies above which further commands fail. */
    public static long keptReplyLimit(Limits limits, int level) {
        return replyLimit(limits.maxKeptReplyBytes(), level);
    }

    /** Whether a lease time that a former leader measured is ignored. */
    public static boolean ignoresOutdatedLeaseTime(int level) {
        return FeatureLevel.LEASE_TIME.isIn(level);
    }

    /** Whether the state records what a cut-over has seen. */
    public static boolean remembersCutover(int level) {
        return FeatureLevel.MIGRATION.isIn(level);
    }

    private static long replyLimit(long bytes, int level) {
        int factor = FeatureLevel.LARGE_REQUESTS.isIn(level) ? LARGE_REPLY_FACTOR : 1;
        return FeatureLevel.SMALL_REPLIES.isIn(level) ? bytes / REPLY_DIVISOR * factor : bytes;
    }
}
