package dev.paxoskv.client.error;

/** The key is not in the expected state. Nothing was written. */
public final class ConditionFailedException extends PaxosKvException {
    public ConditionFailedException(String message, int status, String code) {
        super(message, status, code);
    }
}
