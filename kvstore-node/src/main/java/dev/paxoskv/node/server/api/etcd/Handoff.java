package dev.paxoskv.node.server.api.etcd;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Carries a large message through futures without leaving it in them. The futures of a request that has waited are in the old
 * generation, so the collector would keep copying the message after the call has ended.
 */
final class Handoff<T> {
    private @Nullable T message;

    Handoff(T message) {
        this.message = message;
    }

    /** Returns the message, once. */
    T take() {
        T taken = Objects.requireNonNull(message, "the message was taken");
        message = null;
        return taken;
    }
}
