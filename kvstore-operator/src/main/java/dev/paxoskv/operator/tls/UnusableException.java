package dev.paxoskv.operator.tls;

/** A certificate or key cannot be used. The message says why, and what to do. */
final class UnusableException extends Exception {
    private static final long serialVersionUID = 1;

    private final boolean pending;

    UnusableException(String message) {
        this(message, false);
    }

    /**
     * Creates the exception.
     *
     * @param pending whether the certificate is being issued, so that the user need not act
     */
    UnusableException(String message, boolean pending) {
        super(message);
        this.pending = pending;
    }

    boolean isPending() {
        return pending;
    }
}
