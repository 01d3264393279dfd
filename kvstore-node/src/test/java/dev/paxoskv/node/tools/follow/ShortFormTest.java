package dev.paxoskv.node.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.CopiedChange;
import dev.paxoskv.etcd.CopiedDelete;
import dev.paxoskv.etcd.KeyValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ShortFormTest {
    private static final int KEYS = 500;

    /** The lease of each key. */
    private record Keys(NavigableMap<ByteString, Long> leases) implements ShortForm.Before {
        @Override
        public long count(ByteString from, ByteString end) {
            return leases.subMap(from, end).size();
        }

        @Override
        public long leaseOf(ByteString key) {
            return leases.getOrDefault(key, 0L);
        }

        @Override
        public List<ByteString> keysOf(long lease) {
            return leases.descendingKeySet().stream()
                    .filter(key -> leaseOf(key) == lease)
                    .toList();
        }
    }

    @Test
    void shortFormMeansTheSameChangesInTheSameOrder() {
        for (int seed = 0; seed < 300; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Keys before = new Keys(new TreeMap<>(Revision.KEY_ORDER));
            random.ints(KEYS, 0, KEYS).forEach(i -> before.leases().put(key(i), random.nextLong(3)));
            Revision revision = Revision.of(
                    9, seed % 10 == 0 ? deletions(before.keysOf(1).reversed()) : transaction(before, random));

            List<CopiedChange> shortened = new ShortForm(revision, before).changes();

            assertThat(shortened.stream()
                            .flatMap(change -> expand(change, before))
                            .toList())
                    .as("seed %d", seed)
                    .isEqualTo(revision.changes().stream()
                            .map(Revision.Change::copied)
                            .toList());
            assertThat(revision.changes()).extracting(Revision.Change::key).doesNotHaveDuplicates();
            assertThat(shortened).hasSizeLessThanOrEqualTo(seed % 10 == 0 ? 1 : 40);
        }
    }

    private static List<Revision.Change> transaction(Keys before, SplittableRandom random) {
        NavigableSet<ByteString> present = new TreeSet<>(before.leases().navigableKeySet());
        List<Revision.Change> events = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            int first = random.nextInt(KEYS);
            if (random.nextBoolean()) {
                present.add(key(first));
                events.add(new Revision.Change(
                        key(first), KeyValue.newBuilder().setVersion(i).build()));
            } else {
                Set<ByteString> range = present.subSet(key(first), key(first + random.nextInt(KEYS)));
                events.addAll(deletions(range));
                range.clear();
            }
        }
        return events;
    }

    private static Stream<CopiedChange> expand(CopiedChange change, Keys before) {
        CopiedDelete range = change.getDelete();
        if (range.getRangeEnd().isEmpty()) {
            return Stream.of(change);
        }
        List<ByteString> keys = before.leases().subMap(range.getKey(), range.getRangeEnd()).keySet().stream()
                .filter(key -> range.getLease() == 0 || before.leaseOf(key) == range.getLease())
                .toList();
        assertThat(range.getCount()).isEqualTo(keys.size());
        return deletions(keys).stream().map(Revision.Change::copied);
    }

    private static List<Revision.Change> deletions(Collection<ByteString> keys) {
        return keys.stream().map(key -> new Revision.Change(key, null)).toList();
    }

    private static ByteString key(int number) {
        return ByteString.copyFromUtf8("k" + (1000 + number));
    }
}
