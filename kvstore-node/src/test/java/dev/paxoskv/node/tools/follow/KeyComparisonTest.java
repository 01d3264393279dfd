package dev.paxoskv.node.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.KeyValue;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.etcd.RangeResponse;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import io.grpc.Status;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class KeyComparisonTest {
    private static final long REVISION = 9;
    private static final long LEASE = 0xab;

    private final CountingStore source = new CountingStore();
    private final CountingStore target = new CountingStore();

    @Test
    void findsADifferenceInEachField() throws InterruptedException {
        source.put(entry("k", 1));
        Map<String, KeyValue.Builder> changes = Map.of(
                "the values differ", entry("k", 2),
                "create revision 0 in the source, 3 in this cluster",
                        entry("k", 1).setCreateRevision(3),
                "mod revision 0 in the source, 3 in this cluster", entry("k", 1).setModRevision(3),
                "version 0 in the source, 3 in this cluster", entry("k", 1).setVersion(3),
                "lease 0 in the source, ab in this cluster", entry("k", 1).setLease(LEASE));
        for (var change : changes.entrySet()) {
            target.put(change.getValue());
            assertThat(compare().differences()).containsExactly("key k: " + change.getKey());
        }
    }

    @Test
    void findsExactlyTheKeysThatOneStoreLacks() throws InterruptedException {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            source.entries.clear();
            target.entries.clear();
            List<String> expected = new ArrayList<>();
            for (int i = 0; i < round % 40; i++) {
                int side = expected.size() < Mismatches.MOST ? random.nextInt(6) : 2;
                if (side < 2) {
                    (side == 0 ? source : target).put(entry("k" + i, 1));
                    expected.add("key k" + i + ": only in " + (side == 0 ? "the source" : "this cluster"));
                } else {
                    putInBoth(entry("k" + i, 1));
                }
            }
            assertThat(compare().differences()).containsExactlyInAnyOrderElementsOf(expected);
        }
    }

    @Test
    void endsAfterTheFirstDifferences() throws InterruptedException {
        for (int i = 0; i < 1000; i++) {
            source.put(entry("k" + i, 1));
        }
        assertThat(compare().differences()).hasSize(Mismatches.MOST);
        assertThat(source.requests).isEqualTo(Mismatches.MOST);
    }

    @Test
    void theSourceCountsEachKeyOnceAndBuildsNoLargeAnswer() throws InterruptedException {
        for (int i = 0; i < 40_000; i++) {
            putInBoth(entry((i % 2 == 0 ? "a" : "ü") + i, 1));
        }
        for (int i = 0; i < 20; i++) {
            putInBoth(entry("large" + i, 1_500_000));
        }
        KeyComparison.Result result = compare();

        assertThat(result.differences()).isEmpty();
        assertThat(result.keys()).isEqualTo(40_020);
        assertThat(source.counted).isEqualTo(40_020);
        assertThat(source.requests).isLessThan(150);
        assertThat(source.largestAnswer).isLessThanOrEqualTo(KeyComparison.LARGEST_PAGE_BYTES);
        assertThat(target.counted).isLessThan(4 * 40_020);
    }

    @Test
    void comparesTheLargestKeysAndValues() throws InterruptedException {
        for (int i = 0; i < 100; i++) {
            putInBoth(entry(i + "k".repeat(65_000), 1));
        }
        putInBoth(entry("y", 10 << 20));
        source.put(entry("z", 10 << 20));
        target.put(entry("z", 1));

        assertThat(compare().differences()).containsExactly("key z: the values differ");
    }

    @Test
    void onlyAKeyThatOutlivedItsLeaseMayLoseIt() throws InterruptedException {
        source.put(entry("leased", 1).setLease(LEASE));
        source.put(entry("orphan", 1).setLease(LEASE + 1));
        target.put(entry("leased", 1));
        target.put(entry("orphan", 1));

        assertThat(compare().differences()).containsExactly("key leased: lease ab in the source, 0 in this cluster");
    }

    private KeyComparison.Result compare() throws InterruptedException {
        return KeyComparison.run(source, target, REVISION, KeyComparison.Pace.NONE);
    }

    private void putInBoth(KeyValue.Builder entry) {
        source.put(entry);
        target.put(entry);
    }

    private static KeyValue.Builder entry(String key, int bytes) {
        return KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFrom(new byte[bytes]));
    }

    /** Records the work that the requests would cost etcd. */
    private static final class CountingStore implements KeyComparison.Pages {
        final NavigableMap<ByteString, KeyValue> entries =
                new TreeMap<>(ByteString.unsignedLexicographicalComparator());
        int requests;
        int counted;
        int largestAnswer;

        void put(KeyValue.Builder entry) {
            entries.put(entry.getKey(), entry.build());
        }

        @Override
        public RangeResponse read(RangeRequest request, int maxBytes) {
            ByteString from = request.getKey();
            ByteString end = request.getRangeEnd();
            if (end.isEmpty()) {
                return RangeResponse.newBuilder()
                        .addAllKvs(entries.subMap(from, true, from, true).values())
                        .build();
            }
            assertThat(request.getRevision()).isEqualTo(REVISION);
            Collection<KeyValue> range =
                    (end.equals(Store.ZERO) ? entries.tailMap(from) : entries.subMap(from, end)).values();
            RangeResponse answer = RangeResponse.newBuilder()
                    .addAllKvs(range.stream()
                            .limit(request.getLimit())
                            .map(each -> request.getKeysOnly()
                                    ? each.toBuilder().clearValue().build()
                                    : each)
                            .toList())
                    .setMore(range.size() > request.getLimit())
                    .build();
            requests++;
            counted += range.size();
            largestAnswer = Math.max(largestAnswer, answer.getSerializedSize());
            if (answer.getSerializedSize() > maxBytes) {
                throw new StoreFailure(URI.create("http://store"), Status.RESOURCE_EXHAUSTED, "--");
            }
            return answer;
        }

        @Override
        public boolean hasLease(long id) {
            return id == LEASE;
        }
    }
}
