package dev.paxoskv.client;

import java.time.Duration;
import java.util.Objects;

/** The options of a lock. Each method changes this object, and returns it. */
public final class LockOptions {
    Duration ttl = Duration.ofSeconds(15);
    String value = "";

    /** Sets how long the lock outlives an owner that has crashed: 15 seconds by default. */
    public LockOptions ttl(Duration ttl) {
        this.ttl = Objects.requireNonNull(ttl);
        return this;
    }

    /** Describes the owner to other clients, for example with the address of an elected leader. */
    public LockOptions value(String value) {
        this.value = Objects.requireNonNull(value);
        return this;
    }
}
