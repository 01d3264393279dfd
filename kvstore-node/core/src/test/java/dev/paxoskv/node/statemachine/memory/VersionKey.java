package dev.paxoskv.node.statemachine.memory;

import dev.paxoskv.node.statemachine.store.Keys;
import java.util.Comparator;

/** Sorts versions by key, and the versions of a key from the newest to the oldest. */
record VersionKey(byte[] key, long modRevision) {

    static final Comparator<VersionKey> ORDER = (a, b) -> {
        int byKey = Keys.compare(a.key, b.key);
        return byKey != 0 ? byKey : Long.compare(b.modRevision, a.modRevision);
    };
}
