package dev.paxoskv.operator.status;

/**
 * A problem that the operator cannot solve.
 *
 * @param reason one word, for programs
 * @param text the cause, and a command with which the user continues
 * @param isCertain whether waiting cannot help
 * @param subject tells problems with one reason apart; each must last by itself
 */
record Stall(String reason, String text, boolean isCertain, String subject) {

    Stall(String reason, String text, boolean isCertain) {
        this(reason, text, isCertain, "");
    }

    Stall about(String other) {
        return new Stall(reason, text, isCertain, other);
    }

    /** A problem that only the user can end. */
    static Stall certain(String reason, String text) {
        return new Stall(reason, text, true);
    }

    /** A problem that may pass, such as a Secret that another controller has yet to write. */
    static Stall possible(String reason, String text) {
        return new Stall(reason, text, false);
    }
}
