package dev.paxoskv.node.tools.follow;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.CopiedChange;
import dev.paxoskv.etcd.CopiedDelete;
import dev.paxoskv.node.tools.etcd.Store;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes a revision so that a large deletion fits into a log entry. A watch names each deleted key, but etcd deletes many only
 * as ranges, or as the keys of a lease. The keys before the revision tell which it was.
 */
record ShortForm(Revision revision, Before before) {
    private static final int WORTHWHILE_BYTES = 32 << 10;

    /** The store before the revision. */
    interface Before {
        long count(ByteString from, ByteString end);

        /** Returns 0 for a key without a lease. */
        long leaseOf(ByteString key);

        List<ByteString> keysOf(long lease);
    }

    static boolean isWorthwhile(Revision revision) {
        return revision.changes().stream()
                        .filter(change -> change.put() == null)
                        .mapToLong(change -> change.key().size())
                        .sum()
                > WORTHWHILE_BYTES;
    }

    List<CopiedChange> changes() {
        List<Revision.Change> all = revision.changes();
        List<CopiedChange> result = new ArrayList<>();
        int start = 0;
        for (int end = 1; end <= all.size(); end++) {
            if (end == all.size() || !mayShareRange(all.get(end - 1), all.get(end))) {
                shorten(all.subList(start, end), result);
                start = end;
            }
        }
        return result;
    }

    /** A range contains no key that the revision writes, so all its deleted keys existed before. */
    private boolean mayShareRange(Revision.Change one, Revision.Change next) {
        return Revision.KEY_ORDER.compare(one.key(), next.key()) < 0
                && revision.written().subSet(one.key(), true, next.key(), true).isEmpty();
    }

    private void shorten(List<Revision.Change> run, List<CopiedChange> result) {
        if (run.size() <= 2) {
            run.forEach(change -> result.add(change.copied()));
            return;
        }
        CopiedDelete.Builder range = CopiedDelete.newBuilder()
                .setKey(run.getFirst().key())
                .setRangeEnd(run.getLast().key().concat(Store.ZERO))
                .setCount(run.size());
        boolean adjacent = before.count(range.getKey(), range.getRangeEnd()) == run.size();
        long lease = !adjacent && run.size() == revision.changes().size() ? revokedLease(run) : 0;
        if (adjacent || lease != 0) {
            result.add(
                    CopiedChange.newBuilder().setDelete(range.setLease(lease)).build());
        } else {
            shorten(run.subList(0, run.size() / 2), result);
            shorten(run.subList(run.size() / 2, run.size()), result);
        }
    }

    /** Returns the lease that has exactly these keys, or 0. */
    private long revokedLease(List<Revision.Change> run) {
        long lease = before.leaseOf(run.getFirst().key());
        boolean same = lease != 0
                && before.keysOf(lease).stream()
                        .sorted(Revision.KEY_ORDER)
                        .toList()
                        .equals(run.stream().map(Revision.Change::key).toList());
        return same ? lease : 0;
    }
}
