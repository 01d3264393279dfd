package dev.paxoskv.client.internal.lease;

import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.wire.LockWire;

/** The requests for one lock or election. */
public final class LockCalls {
    private LockCalls() {}

    public static Call owner(String name) {
        return Call.get(path(name));
    }

    public static Call queue(String name) {
        return Call.get(path(name) + "/queue");
    }

    /** Fails like a read, because a place in the queue that the caller does not know of ends with the lease. */
    static Call acquire(String name, LockWire.Contender contender, long waitSeconds) {
        return Call.write("POST", path(name))
                .with("wait", waitSeconds)
                .json(contender)
                .readOnly();
    }

    private static String path(String name) {
        return "/api/v1/locks/" + Call.escape(name);
    }
}
