package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import org.jspecify.annotations.Nullable;

/** The conditions of a put on the existing key. */
final class PutRules {

    private PutRules() {}

    /** Returns the error of a put for the current version of its key; null if there is none. */
    static @Nullable ErrorCode check(Put put, @Nullable VersionInfo present, LeaseTable leases) {
        if (put.lease() != 0 && leases.find(put.lease()) == null) {
            return ErrorCode.LEASE_NOT_FOUND;
        }
        return put.keepsSomething() && present == null ? ErrorCode.KEY_NOT_FOUND : null;
    }
}
