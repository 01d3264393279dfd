package dev.paxoskv.node.tools.follow;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.etcd.RangeResponse;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import java.util.ArrayDeque;
import java.util.Deque;

/** Lists the keys of a store ahead of the pages, so that each page can be a narrow range. */
final class Listing {
    private static final int FEWEST_KEYS = 16;
    private static final int MOST_KEYS = 16_384;

    private final KeyComparison.Pages store;
    private final long revision;
    private final Deque<ByteString> ahead = new ArrayDeque<>();
    private boolean hasMore = true;
    private int limit = MOST_KEYS;

    Listing(KeyComparison.Pages store, long revision) {
        this.store = store;
        this.revision = revision;
    }

    /** Returns the end of a range with at most this many keys. The start never moves back. */
    ByteString end(ByteString from, int keys) {
        while (!ahead.isEmpty()
                && ByteString.unsignedLexicographicalComparator().compare(ahead.getFirst(), from) < 0) {
            ahead.removeFirst();
        }
        if (hasMore && ahead.size() <= 1) {
            RangeResponse listed = list(from);
            ahead.clear();
            listed.getKvsList().forEach(each -> ahead.add(each.getKey()));
            hasMore = listed.getMore();
        }
        return ahead.stream().skip(keys).findFirst().orElseGet(() -> hasMore ? ahead.getLast() : Store.ZERO);
    }

    private RangeResponse list(ByteString from) {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(from)
                .setRangeEnd(Store.ZERO)
                .setKeysOnly(true)
                .setLimit(limit)
                .setRevision(revision)
                .build();
        try {
            RangeResponse listed = store.read(request, KeyComparison.LARGEST_PAGE_BYTES);
            if (listed.getSerializedSize() < KeyComparison.PAGE_BYTES) {
                limit = Math.min(MOST_KEYS, 4 * limit);
            }
            return listed;
        } catch (StoreFailure failure) {
            if (!failure.isTooLarge() || limit == FEWEST_KEYS) {
                throw failure;
            }
            limit = FEWEST_KEYS;
            return list(from);
        }
    }
}
