package dev.paxoskv.node.server.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.versions.BlockSizes;
import dev.paxoskv.node.data.storage.versions.HeapStateFile;
import dev.paxoskv.node.data.storage.versions.VersionStore;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class FeedTest {
    private static final long SESSION = 7;

    private final HeapStateFile file = new HeapStateFile();
    private final StateMachine machine = new StateMachine(
            new VersionStore(file, file.heads(), 1 << 20, new BlockSizes(300, 6, 2), System::nanoTime), Limits.DEFAULT);

    /** The watches have no threads, so the test decides when they read. */
    private final Watches watches = new Watches(machine::view);

    private void apply(long slot, Operation operation) {
        machine.apply(SESSION, slot, slot, operation);
        machine.finishSlot(slot);
    }

    /** Kubernetes treats an update without the previous version as an error. */
    @Test
    void aLaggingWatcherGetsThePreviousVersionsInSpiteOfACompaction() {
        byte[] key = {'a'};
        int writes = 40;
        apply(0, new Operation.OpenSession(1, 1));
        for (int i = 1; i <= writes; i++) {
            apply(i, Operation.Put.of(key, new byte[100_000]));
        }
        WatchOutbox<String> outbox = watches.open(() -> {});
        watches.watch(new WatchRequest(key, Keys.successor(key), 3, true, true, true, false), outbox, 1);
        List<Long> previous = new ArrayList<>();
        for (int round = 0; round < writes; round++) {
            watches.round();
            takePrevious(outbox, previous);
            if (round == 1) {
                assertThat(previous).as("before the compaction").hasSizeLessThan(writes / 2);
                apply(writes + 1, new Operation.Compact(machine.view().revision()));
            }
        }
        assertThat(previous).isEqualTo(LongStream.rangeClosed(2, writes).boxed().toList());
    }

    @Test
    void aResumePointNeverPassesAnEventThatWasNotSent() {
        apply(0, new Operation.OpenSession(1, 1));
        WatchOutbox<String> outbox = watches.open(() -> {});
        Watcher quiet = watches.watch(WatchRequest.ofKey(new byte[] {'q'}, 2), outbox, 1);
        Watcher woken = watches.watch(WatchRequest.ofKey(new byte[] {'w'}, 2), outbox, 2);
        Watcher future = watches.watch(WatchRequest.ofKey(new byte[] {'q'}, 99), outbox, 3);
        long slot = 1;
        for (byte key : "aawwa".getBytes(UTF_8)) { // the revisions 2 to 6
            apply(slot++, Operation.Put.of(new byte[] {key}, new byte[0]));
            watches.round();
        }
        Watcher lagging = watches.watch(WatchRequest.ofKey(new byte[] {'a'}, 2), outbox, 4);
        List<Watcher> all = List.of(quiet, woken, future, lagging);
        assertThat(watches.resumePoints(all, outbox, null))
                .as("nothing is compacted")
                .isEmpty();

        apply(slot, new Operation.Compact(3));
        assertThat(watches.resumePoints(all, outbox, null)).isEqualTo(Map.of(quiet, 6L, woken, 3L));
        var taken = (Item.Events<String>) Objects.requireNonNull(outbox.take());
        assertThat(watches.resumePoints(all, outbox, taken)).isEqualTo(Map.of(quiet, 6L, woken, 3L));
        woken.sent(taken.changes());
        assertThat(watches.resumePoints(all, outbox, null)).isEqualTo(Map.of(quiet, 6L));
        outbox.evict();
        assertThat(watches.resumePoints(all, outbox, null)).isEmpty();
    }

    private void writeMany(int changes) {
        apply(0, new Operation.OpenSession(1, 1));
        for (int slot = 1; slot <= changes; slot++) {
            apply(slot, Operation.Put.of(new byte[] {'a'}, new byte[256]));
        }
    }

    /** The client is slower than the threads: it reads when they have nothing left to do. */
    private List<Item.Events<String>> readSlowly(WatchOutbox<String> outbox) {
        for (int idle = 0; idle < 2; ) {
            idle = watches.round() ? 0 : idle + 1;
        }
        List<Item.Events<String>> batches = new ArrayList<>();
        for (Item<String> item = outbox.take(); item != null; item = outbox.take()) {
            batches.add((Item.Events<String>) item);
        }
        return batches;
    }

    @Test
    void laggingWatchersOfOneStreamShareEachChange() {
        writeMany(2000);
        WatchOutbox<String> outbox = watches.open(() -> {});
        long[] next = new long[400];
        for (int id = 0; id < next.length; id++) {
            next[id] = 2;
            watches.watch(WatchRequest.ofKey(new byte[] {'a'}, 2), outbox, id);
        }

        Set<KeyChange> read = new HashSet<>();
        for (var batches = readSlowly(outbox); !batches.isEmpty(); batches = readSlowly(outbox)) {
            for (Item.Events<String> batch : batches) {
                int id = (int) batch.watcher().id();
                assertThat(batch.changes().getFirst().version().modRevision()).isEqualTo(next[id]);
                next[id] += batch.changes().size();
                read.addAll(batch.changes());
            }
        }

        assertThat(next).containsOnly(2002);
        assertThat(read).hasSize(2000);
    }

    @Test
    void watchersThatLagFurtherDoNotStarveAnother() {
        writeMany(20_000);
        WatchOutbox<String> outbox = watches.open(() -> {});
        watches.watch(WatchRequest.ofKey(new byte[] {'a'}, 2), outbox, 1);
        Watcher other = watches.watch(WatchRequest.ofKey(new byte[] {'a'}, 18_500), outbox, 2);

        assertThat(readSlowly(outbox)).extracting(Item.Events::watcher).contains(other);
    }

    @Test
    void answersOvertakeEventsInTheirOrder() {
        writeMany(1);
        WatchOutbox<String> outbox = watches.open(() -> {});
        watches.watch(WatchRequest.ofKey(new byte[] {'a'}, 2), outbox, 1);
        watches.round();

        outbox.add("canceled");
        outbox.add("created");

        assertThat(outbox.take()).isEqualTo(new Item.Message<>("canceled"));
        assertThat(outbox.take()).isEqualTo(new Item.Message<>("created"));
        assertThat(outbox.take()).isInstanceOf(Item.Events.class);
    }

    /** Adds the revision of the previous version of each event; 0 if there is none. */
    private static void takePrevious(WatchOutbox<String> outbox, List<Long> revisions) {
        for (Item<String> item = outbox.take(); item != null; item = outbox.take()) {
            for (KeyChange change : ((Item.Events<String>) item).changes()) {
                KeyValue previous = change.previous();
                revisions.add(previous == null ? 0 : previous.modRevision());
            }
        }
    }

    @Test
    void aWatcherThatJoinsWhileTheStateIsDamagedGetsItsEventsAfterTheRepair() {
        apply(0, new Operation.OpenSession(1, 1));
        List<String> expected = new ArrayList<>();
        for (int i = 1; i <= 20; i++) {
            byte[] value = Integer.toString(i).getBytes(UTF_8);
            apply(i, Operation.Put.of(new byte[] {'a'}, value));
            expected.add((i + 1) + " a=" + i);
        }
        TestClient client = new TestClient(watches);
        client.watch(WatchRequest.ofKey(new byte[] {'a'}, 2));
        long first = Objects.requireNonNull(file.next(0));
        long second = Objects.requireNonNull(file.next(first + 1));
        byte[] content = Objects.requireNonNull(file.get(second));
        file.remove(second);
        watches.round();
        file.put(second, content);
        watches.round();
        assertThat(client.next(expected.size())).isEqualTo(expected);
    }

    @Test
    void sharedChangesCountForEachOutboxUntilItIsClosed() {
        apply(0, new Operation.OpenSession(1, 1));
        List<WatchOutbox<String>> outboxes = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            outboxes.add(watches.open(() -> {}));
            watches.watch(WatchRequest.ofKey(new byte[] {'a'}, 2), outboxes.getLast(), 1);
        }
        apply(1, Operation.Put.of(new byte[] {'a'}, new byte[1]));
        watches.round();
        assertThat(watches.backlogBytes()).isGreaterThan(100L * outboxes.size());
        assertThat(machine.view().heldViews()).as("the view of the feed").isOne();

        outboxes.forEach(watches::close);

        assertThat(watches.backlogBytes()).isZero();
    }
}
