package dev.paxoskv.node.server.service.lock;

/** The key of a contender was deleted while it waited, because its lease expired or someone deleted it. */
public final class LostPlaceException extends RuntimeException {
    LostPlaceException() {
        super("the lease expired while it waited", null, false, false);
    }
}
