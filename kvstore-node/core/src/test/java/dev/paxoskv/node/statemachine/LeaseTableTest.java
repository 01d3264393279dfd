package dev.paxoskv.node.statemachine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.session.SessionCodec;
import dev.paxoskv.node.statemachine.session.SessionTable;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import dev.paxoskv.node.statemachine.store.LazyBytes;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the packed leases and their saved form with plain maps. */
@Tag("ci")
class LeaseTableTest {
    private static final long[] EDGE_IDS = {Long.MIN_VALUE, -1, 1, 2, Long.MAX_VALUE};
    private static final Comparator<Plain> BY_DEADLINE = Comparator.comparingLong(Plain::deadline);

    private final SessionTable sessions = new SessionTable(Limits.DEFAULT);
    private final Map<Long, Plain> model = new TreeMap<>();
    private final Map<String, Long> leaseOfKey = new TreeMap<>();
    private LeaseTable leases = new LeaseTable();
    private long renewals;
    private long time;

    private record Plain(long id, long ttl, long renewal, long deadline) {
        static Plain of(Lease lease) {
            return new Plain(lease.id(), lease.ttl(), lease.renewal(), lease.deadline());
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void followsTheModelThroughChangesCheckpointsAndRestarts(long seed) {
        Random random = new Random(seed);
        change(random, false);
        for (int round = 0; round < 20; round++) {
            LazyBytes checkpoint = save();
            byte[] expected =
                    saved(Comparator.comparingLong(lease -> lease.deadline == Lease.UNDATED ? lease.renewal : 0));
            change(random, round % 10 > 6);
            assertThat(checkpoint.get()).isEqualTo(expected).hasSize(checkpoint.length());
            if (round % 3 == 0) {
                restart();
            }
            assertThat(LeaseTableCodec.encodeSorted(sessions, leases).toBytes())
                    .isEqualTo(saved(BY_DEADLINE.thenComparingLong(Plain::renewal)));
            assertThat(leases.all().stream().map(Plain::of).toList()).isEqualTo(List.copyOf(model.values()));
            for (Lease lease : leases.all()) {
                assertThat(texts(lease.keys())).isEqualTo(keysOf(lease.id())).hasSize(lease.keyCount());
            }
        }
    }

    /** Uses numbers of all lengths, and leaves some leases without a deadline. */
    private void change(Random random, boolean shrinks) {
        for (int i = 0; i < 600; i++) {
            long id = random.nextInt(4) == 0
                    ? EDGE_IDS[random.nextInt(EDGE_IDS.length)]
                    : (1 + random.nextInt(500)) * 0x9E3779B97F4A7C15L;
            Plain lease = model.get(id);
            if (random.nextInt(20) == 0) {
                advance(random.nextInt(1_000), renewals - random.nextInt(10));
            } else if (lease != null && (shrinks || random.nextInt(8) == 0)) {
                remove(id);
            } else if (lease != null && random.nextBoolean()) {
                moveKeys(random, random.nextInt(5) == 0 ? 0 : id);
            } else if (lease != null) {
                leases.renew(find(id));
                model.put(id, new Plain(id, lease.ttl, ++renewals, Lease.UNDATED));
            } else if (!shrinks) {
                long ttl = 2L << random.nextInt(random.nextBoolean() ? 3 : 32);
                leases.grant(id, ttl);
                model.put(id, new Plain(id, ttl, ++renewals, Lease.UNDATED));
            }
        }
    }

    private void advance(long millis, long seen) {
        time += millis;
        leases.advance(time, seen);
        model.replaceAll((id, lease) -> lease.deadline == Lease.UNDATED && lease.renewal <= seen
                ? new Plain(id, lease.ttl, lease.renewal, time + 1000 * lease.ttl)
                : lease);
        for (Plain due : model.values().stream()
                .filter(lease -> lease.deadline <= time)
                .sorted(BY_DEADLINE)
                .toList()) {
            assertThat(leases.firstDeadline()).isEqualTo(due.deadline);
            assertThat(Plain.of(Objects.requireNonNull(leases.firstExpired()))).isEqualTo(due);
            remove(due.id);
        }
        assertThat(leases.firstExpired()).isNull();
        assertThat(leases.hasUndated())
                .isEqualTo(model.values().stream().anyMatch(lease -> lease.deadline == Lease.UNDATED));
    }

    private void moveKeys(Random random, long to) {
        boolean commits = random.nextInt(4) > 0;
        leases.mark();
        for (int count = random.nextInt(20) == 0 ? 100 : 1; count > 0; count--) {
            String key = "key/" + random.nextInt(400);
            leases.move(key.getBytes(UTF_8), leaseOfKey.getOrDefault(key, 0L), to);
            if (commits) {
                leaseOfKey.put(key, to);
            }
        }
        if (commits) {
            leases.commit();
        } else {
            leases.rollback();
        }
    }

    private void remove(long id) {
        List<byte[]> detached = new ArrayList<>();
        leases.remove(find(id), detached::add);
        assertThat(texts(detached)).isEqualTo(keysOf(id));
        model.remove(id);
        leaseOfKey.values().removeIf(lease -> lease == id);
    }

    private void restart() {
        byte[] saved = save().get();
        leases = new LeaseTable();
        LeaseTableCodec.decode(saved, new SessionTable(Limits.DEFAULT), leases);
        leaseOfKey.forEach((key, lease) -> leases.move(key.getBytes(UTF_8), 0, lease));
    }

    /** The model in the format of the releases. */
    private byte[] saved(Comparator<Plain> order) {
        BinaryWriter out = new BinaryWriter().putByte(16).putFixed(time).putFixed(renewals);
        out.putFixed(leases.datedRenewals()).putVarint(model.size());
        for (Plain lease : model.values().stream().sorted(order).toList()) {
            out.putFixed(lease.id).putVarint(lease.ttl).putVarint(lease.renewal).putVarint(lease.deadline);
        }
        return out.putBytesOf(SessionCodec.encode(sessions)).toBytes();
    }

    @Test
    void aReaderKeepsTheKeysOfALeaseThatEndsMeanwhile() {
        grantWithKeys(1);
        List<byte[]> keys = leases.read((rows, _) -> {
            Lease lease = Objects.requireNonNull(rows.find(1));
            leases.remove(find(1), _ -> {});
            return lease.keys();
        });
        assertThat(texts(keys)).containsExactly("/registry/events/1");
        assertThat(leases.bytes()).isZero();
    }

    @Test
    void aReaderSeesOnlyFinishedSlotsWithTheirRevision() {
        Machine store = new Machine();
        store.apply(new Operation.GrantLease(1, 60));
        StateMachine machine = store.machine();
        Supplier<String> read =
                () -> machine.view().leases().read((rows, revision) -> rows.keyCount(1) + " at " + revision);

        machine.apply(Machine.SESSION, 2, 2, new Operation.Put(new byte[] {1}, new byte[0], 1, false, false, false));
        assertThat(read.get()).isEqualTo("0 at 1");
        machine.finishSlot(2);
        machine.apply(Machine.SESSION, 3, 3, new Operation.RevokeLease(1));
        assertThat(read.get()).isEqualTo("1 at 2");
        machine.finishSlot(3);
        assertThat(read.get()).isEqualTo("0 at 3");
        assertThat(machine.view().leases().bytes()).isZero();
    }

    @Test
    void savingCostsTheApplierNothingForEachLease() {
        grantWithKeys(30_000);
        assertThat(save().get().length).isGreaterThan(30_000 * Long.BYTES);
        assertThat(Allocations.during(this::save)).isLessThan(64 << 10);
    }

    @Test
    void memoryReturnsAfterTheLeasesHaveEnded() {
        grantWithKeys(30_000);
        long rowBytes = leases.bytes() - 30_000L * LeaseTable.COPIES_BYTES;
        assertThat(rowBytes / 30_000).isBetween(20L, 100L);
        LazyBytes checkpoint = save();
        leases.all().forEach(lease -> leases.remove(lease, _ -> {}));
        assertThat(leases.bytes()).isGreaterThan(rowBytes / 2);
        checkpoint.get();
        while (leases.shrink()) {
            assertThat(leases.size()).isZero();
        }
        assertThat(leases.bytes()).isLessThan(rowBytes / 4);
    }

    @Test
    void keysWithALongCommonPrefixAreNeverAllInMemory() {
        leases.grant(1, 60);
        leases.mark();
        List<String> keys = List.of("k".repeat(10_000) + 1, "k".repeat(10_000) + 2, "k".repeat(10_000) + 3);
        List<WeakReference<byte[]>> passed =
                keys.stream().map(this::attachToFirst).toList();
        System.gc();
        assertThat(passed.get(1).get()).isNull();
        leases.commit();
        assertThat(texts(find(1).keys())).isEqualTo(keys);
        assertThat(find(1).listedBytes(10_000)).isEqualTo(10_065);
        assertThat(find(1).listedBytes(31_000)).isEqualTo(30_195);
    }

    private WeakReference<byte[]> attachToFirst(String key) {
        byte[] bytes = key.getBytes(UTF_8);
        leases.move(bytes, 0, 1);
        return new WeakReference<>(bytes);
    }

    private void grantWithKeys(int count) {
        for (int id = 1; id <= count; id++) {
            leases.grant(id, 60);
            leases.move(("/registry/events/" + id).getBytes(UTF_8), 0, id);
        }
        leases.advance(1_000, leases.renewals());
    }

    private LazyBytes save() {
        return LeaseTableCodec.encode(sessions, leases).toLazyBytes();
    }

    private Lease find(long id) {
        return Objects.requireNonNull(leases.find(id));
    }

    private List<String> keysOf(long id) {
        return leaseOfKey.entrySet().stream()
                .filter(key -> key.getValue() == id)
                .map(Map.Entry::getKey)
                .toList();
    }

    private static List<String> texts(List<byte[]> keys) {
        return keys.stream().map(key -> new String(key, UTF_8)).toList();
    }
}
