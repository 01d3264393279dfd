package dev.paxoskv.client.error;

/** The store no longer has the revision. Read the current state, and continue from its revision. */
public final class CompactedException extends PaxosKvException {
    public CompactedException(String message, int status, String code) {
        super(message, status, code);
    }
}
