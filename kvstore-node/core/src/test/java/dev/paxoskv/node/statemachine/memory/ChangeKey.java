package dev.paxoskv.node.statemachine.memory;

import java.util.Comparator;

/** Sorts versions in the order of their changes, without comparing keys. */
record ChangeKey(long revision, int subRevision, byte[] key) {

    static final Comparator<ChangeKey> ORDER =
            Comparator.comparingLong(ChangeKey::revision).thenComparingInt(ChangeKey::subRevision);
}
