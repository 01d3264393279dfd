package dev.paxoskv.node.tools.follow;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.KeyValue;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.etcd.RangeResponse;
import dev.paxoskv.node.platform.input.Visible;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import dev.paxoskv.node.tools.etcd.StoreMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Compares all fields of all keys of two stores at one revision.
 *
 * <p>A store may walk through the whole range of a request to count it, so a {@link Listing} of the target gives each page
 * its end. etcd does not limit the bytes of an answer, so it is asked only after the page of the target has proved small.
 */
public final class KeyComparison {
    static final int PAGE_BYTES = 1 << 20;
    static final int LARGEST_PAGE_BYTES = 4 * PAGE_BYTES;
    private static final int MOST_KEYS = 1000;
    /** A page has at most this many times the keys of the previous one. */
    private static final int GROWTH = 4;

    /** Reads ranges of one store. An answer above {@code maxBytes} is a {@link StoreFailure}. */
    public interface Pages {
        RangeResponse read(RangeRequest request, int maxBytes);

        boolean hasLease(long id);

        static Pages of(StoreMember member) {
            return new RemotePages.OfMember(member);
        }

        static Pages of(Store store) {
            return new RemotePages.OfStore(store);
        }
    }

    /** Waits between two pages, to leave the stores to their clients. */
    public interface Pace {
        Pace NONE = _ -> {};
        /** Reads for half of the time, and so slows down when a store is busy. */
        Pace HALF = Thread::sleep;

        void after(Duration page) throws InterruptedException;
    }

    /**
     * The outcome. The comparison ends early when it has found many differences.
     *
     * @param keys the number of keys that were read from the source
     * @param bytes the size of these keys and their values
     * @param differences a line for each of the first differences, with the key, and never with a value
     */
    public record Result(long keys, long bytes, List<String> differences) {
        public boolean isEqual() {
            return differences.isEmpty();
        }
    }

    private final Pages source;
    private final Pages target;
    private final long revision;
    private final Listing listing;
    private final Mismatches found = new Mismatches();
    private ByteString from = Store.ZERO;
    private int limit = 1;
    private long keys;
    private long bytes;

    private KeyComparison(Pages source, Pages target, long revision) {
        this.source = source;
        this.target = target;
        this.revision = revision;
        listing = new Listing(target, revision);
    }

    /**
     * Compares at a revision that both stores have.
     *
     * @throws StoreFailure if a read fails, for example because the revision was compacted meanwhile
     */
    public static Result run(Pages source, Pages target, long revision, Pace pace) throws InterruptedException {
        KeyComparison comparison = new KeyComparison(source, target, revision);
        for (long start = System.nanoTime(); comparison.advance(); start = System.nanoTime()) {
            pace.after(Duration.ofNanos(System.nanoTime() - start));
        }
        return new Result(comparison.keys, comparison.bytes, comparison.found.lines());
    }

    /** Returns whether there is more to compare. */
    private boolean advance() {
        try {
            return comparePage();
        } catch (StoreFailure failure) {
            if (!failure.isTooLarge() || limit == 1) {
                throw failure;
            }
            limit = 1;
            return true;
        }
    }

    private boolean comparePage() {
        ByteString listed = listing.end(from, limit);
        RangeResponse ours = read(target, listed, limit);
        ByteString end = ours.getMore() ? after(ours) : listed;
        RangeResponse theirs = read(source, end, Math.max(1, ours.getKvsCount()));
        SortedMap<ByteString, KeyValue> inTarget = byKey(ours);
        if (theirs.getMore()) {
            end = after(theirs);
            inTarget = inTarget.headMap(end);
        }
        SortedMap<ByteString, KeyValue> inSource = byKey(theirs);
        for (KeyValue each : theirs.getKvsList()) {
            keys++;
            bytes += each.getKey().size() + each.getValue().size();
            KeyValue copy = inTarget.get(each.getKey());
            if (copy != null && copy.getLease() == 0 && isOrphaned(each)) {
                inSource.put(each.getKey(), each.toBuilder().clearLease().build());
            }
        }
        found.compare(inSource, inTarget, key -> "key " + Visible.stored(key.toByteArray()), KeyComparison::fields);
        from = end;
        int size = Math.max(1, Math.max(ours.getSerializedSize(), theirs.getSerializedSize()));
        limit = Math.clamp((long) limit * PAGE_BYTES / size, 1, Math.min(MOST_KEYS, GROWTH * limit));
        return !end.equals(Store.ZERO) && !found.isFull();
    }

    /** A key of etcd can outlive its lease. It never expires then, and a restore gives it no lease. */
    private boolean isOrphaned(KeyValue entry) {
        if (entry.getLease() == 0 || source.hasLease(entry.getLease())) {
            return false;
        }
        RangeRequest now = RangeRequest.newBuilder().setKey(entry.getKey()).build();
        return source.read(now, Integer.MAX_VALUE).getKvsList().contains(entry);
    }

    /** A single key may have any size that its store has accepted. */
    private RangeResponse read(Pages store, ByteString end, int count) {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(from)
                .setRangeEnd(end)
                .setLimit(count)
                .setRevision(revision)
                .build();
        return store.read(request, count == 1 ? Integer.MAX_VALUE : LARGEST_PAGE_BYTES);
    }

    private static ByteString after(RangeResponse page) {
        return page.getKvsList().getLast().getKey().concat(Store.ZERO);
    }

    private static SortedMap<ByteString, KeyValue> byKey(RangeResponse page) {
        SortedMap<ByteString, KeyValue> all = new TreeMap<>(ByteString.unsignedLexicographicalComparator());
        page.getKvsList().forEach(each -> all.put(each.getKey(), each));
        return all;
    }

    private static String fields(KeyValue source, KeyValue target) {
        List<String> parts = new ArrayList<>();
        if (!source.getValue().equals(target.getValue())) {
            parts.add("the values differ");
        }
        Map<String, String> inTarget = numbers(target);
        numbers(source).forEach((name, number) -> {
            if (!number.equals(inTarget.get(name))) {
                parts.add(name + " " + Mismatches.both(number, String.valueOf(inTarget.get(name))));
            }
        });
        return String.join("; ", parts);
    }

    private static Map<String, String> numbers(KeyValue entry) {
        return new TreeMap<>(Map.of(
                "create revision", Long.toString(entry.getCreateRevision()),
                "mod revision", Long.toString(entry.getModRevision()),
                "version", Long.toString(entry.getVersion()),
                "lease", Long.toHexString(entry.getLease())));
    }
}
