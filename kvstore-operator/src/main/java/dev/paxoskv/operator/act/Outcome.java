package dev.paxoskv.operator.act;

import org.jspecify.annotations.Nullable;

/**
 * The outcome of an action.
 *
 * @param text why it failed; empty if it did not
 * @param newId the id that was generated for it; null if there is none
 */
public record Outcome(Result result, String text, @Nullable String newId) {

    /** The action changes nothing. */
    public static final Outcome NOTHING = new Outcome(Result.NOTHING, "", null);

    /** Kubernetes rejects an eviction. */
    public static final Outcome BUDGET_IN_USE = rejected("the disruption budget does not allow it now");

    /** The results of actions. */
    public enum Result {
        NOTHING,
        DONE,
        /** The state has changed since the observation, so the operator must decide again. */
        OUTDATED,
        /** It cannot be done now. */
        REJECTED
    }

    static Outcome done() {
        return new Outcome(Result.DONE, "", null);
    }

    static Outcome done(String newId) {
        return new Outcome(Result.DONE, "", newId);
    }

    /** The state has changed since the observation. */
    public static Outcome outdated() {
        return new Outcome(Result.OUTDATED, "an object changed during the reconciliation; retrying", null);
    }

    /** It cannot be done now. */
    public static Outcome rejected(String text) {
        return new Outcome(Result.REJECTED, text, null);
    }
}
