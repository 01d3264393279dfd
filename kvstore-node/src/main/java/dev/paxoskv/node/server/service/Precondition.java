package dev.paxoskv.node.server.service;

import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.command.RequestDigest;
import dev.paxoskv.node.statemachine.store.StateHash;
import java.util.ArrayList;
import java.util.List;

/**
 * What must hold for the write of a key.
 *
 * @param comparisons must all hold
 * @param alternatives each list must contain the revision of the key's last write
 */
public record Precondition(List<Compare> comparisons, List<List<Long>> alternatives) {

    /** A transaction has no "or", so the revision that was just read selects one of each list. */
    List<Compare> given(byte[] key, long current) {
        List<Compare> all = new ArrayList<>(comparisons);
        for (List<Long> revisions : alternatives) {
            long selected = revisions.contains(current) ? current : revisions.getFirst();
            all.add(Compare.number(key, Compare.Target.MOD_REVISION, Compare.Result.EQUAL, selected));
        }
        return all;
    }

    /** The hash of a request with this precondition. Unlike its transaction, it depends on no revision and no permission. */
    long digest(TxnOperation write, long ttl) {
        StateHash hash = RequestDigest.of(new Txn(comparisons, List.of(write), List.of()))
                .add(ttl);
        for (List<Long> revisions : alternatives) {
            hash.add(revisions.size());
            revisions.forEach(hash::add);
        }
        return hash.value();
    }
}
