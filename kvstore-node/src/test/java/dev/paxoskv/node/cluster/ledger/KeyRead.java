package dev.paxoskv.node.cluster.ledger;

import dev.paxoskv.node.cluster.Answer;
import dev.paxoskv.node.cluster.Member;
import java.util.Optional;

/** Reads a key linearizably, and checks the result against the history of the key. */
final class KeyRead {
    private KeyRead() {}

    static Answer<Optional<Long>> read(Member node, KeyHistory key, boolean overHttp) {
        return overHttp
                ? node.http().get(key.key())
                : node.grpc().get(key.key()).map(stored -> stored.map(Stored::number));
    }

    /** Checks the result of a read. {@code floor} is the floor of the key before the read. */
    static void check(Ledger ledger, Member node, KeyHistory key, long floor, long number) {
        if (number < floor) {
            ledger.violation(
                    "node " + node.index() + " read " + key.key() + " as " + number + " after it was " + floor);
        }
        if (number > key.last()) {
            ledger.violation("node " + node.index() + " read " + key.key() + " as " + number
                    + ", which no client has written; the last was " + key.last());
        }
        if (number > 0) {
            key.seen(number);
        }
    }
}
