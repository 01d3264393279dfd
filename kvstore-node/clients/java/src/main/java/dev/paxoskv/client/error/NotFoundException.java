package dev.paxoskv.client.error;

/** The lease, member, user or other object of a request does not exist. {@link #code} says which. */
public final class NotFoundException extends PaxosKvException {
    public NotFoundException(String message, int status, String code) {
        super(message, status, code);
    }
}
