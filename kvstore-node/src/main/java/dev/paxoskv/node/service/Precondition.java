package dev.paxoskv.node.service;

import dev.paxoskv.node.statemachine.command.Compare;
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
}
