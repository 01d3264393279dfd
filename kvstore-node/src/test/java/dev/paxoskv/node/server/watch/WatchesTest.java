package dev.paxoskv.node.server.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.simulation.Tier;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("ci")
class WatchesTest {
    private final TestStore store = new TestStore();
    private final TestStore smallBacklog = new TestStore(300_000);

    @AfterEach
    void close() {
        store.watches().close();
        smallBacklog.watches().close();
    }

    @Test
    void watcherGetsChangesFromItsRevision() {
        store.put("a", "1"); // 2
        store.put("b", "1"); // 3
        store.put("a", "2"); // 4
        TestClient client = store.client();
        client.watch(WatchRequest.ofKey(bytes("a"), 3));
        assertThat(client.next(1)).containsExactly("4 a=2");
        store.put("b", "2");
        store.delete("a");
        assertThat(client.next(1)).containsExactly("6 a deleted");
    }

    @Test
    void aHoldDelaysEventsAndLosesNone() {
        TestClient client = store.client();
        client.watch(WatchRequest.ofKey(bytes("a"), 2));
        CompletableFuture<Void> hold = new CompletableFuture<>();
        store.watches().holdUntil(hold);
        client.stopReading();
        store.put("a", "1");
        Await.until(
                "the feed has seen the change",
                Duration.ofMinutes(2),
                () -> hold.getNumberOfDependents() > 0 || client.hasUnreadEvents());
        assertThat(client.hasUnreadEvents()).isFalse();
        assertThat(store.watches().revision()).as("other threads do not wait").isEqualTo(2);

        hold.complete(null);
        client.read();
        assertThat(client.next(1)).containsExactly("2 a=1");
    }

    @Test
    void watcherWaitsForFutureRevision() {
        TestClient client = store.client();
        client.watch(WatchRequest.ofKey(bytes("a"), 4));
        store.put("a", "1");
        store.put("a", "2");
        store.put("a", "3");
        store.put("a", "4");
        assertThat(client.next(2)).containsExactly("4 a=3", "5 a=4");
    }

    @Test
    void compactedRevisionCancelsWatcher() {
        for (int i = 0; i < 10; i++) {
            store.put("a", "v" + i);
        }
        store.apply(new Compact(6));
        TestClient client = store.client();
        client.watch(WatchRequest.ofKey(bytes("a"), 5));
        assertThat(client.next(1)).containsExactly("compacted 6");
        client.watch(WatchRequest.ofKey(bytes("a"), 6));
        assertThat(client.next(1)).containsExactly("6 a=v4");
    }

    @Test
    void sendsProgressAfterAllEventsIfNoWatcherLags() {
        TestClient client = store.client();
        Watcher first = client.watch(WatchRequest.ofKey(bytes("a"), 2));
        store.put("a", "1");
        store.put("b", "1");
        store.watches().report(new ProgressRequest(List.of(first), 1));
        assertThat(client.next(2)).containsExactly("2 a=1", "progress 3");
        Watcher future = client.watch(WatchRequest.ofKey(bytes("a"), 9));
        store.watches().report(new ProgressRequest(List.of(first, future), 1));
        assertThat(client.next(1)).containsExactly("progress 0");
    }

    @Test
    void pausedClientLosesNoEvents() {
        TestClient slow = store.client();
        slow.watch(WatchRequest.ofKey(bytes("a"), 2));
        slow.stopReading();
        List<String> expected = new ArrayList<>();
        String large = "x".repeat(50_000);
        for (int i = 0; i < 100; i++) {
            store.put("a", i + large);
            expected.add((i + 2) + " a=" + i + large);
        }
        slow.read();
        assertThat(slow.next(100)).isEqualTo(expected);
        store.put("a", "end");
        assertThat(slow.next(1)).containsExactly("102 a=end");
    }

    @Test
    @Timeout(300)
    void rewindsPausedClientsIfAllEventsNeedTooMuchMemory() {
        TestClient stalled = smallBacklog.client();
        stalled.watch(WatchRequest.ofKey(bytes("a"), 2));
        stalled.stopReading();
        TestClient reader = smallBacklog.client();
        reader.watch(WatchRequest.ofKey(bytes("a"), 2));
        String large = "x".repeat(100_000);
        long revision = 1;
        do {
            smallBacklog.put("a", large);
            revision++;
            assertThat(reader.next(1)).containsExactly(revision + " a=" + large);
        } while (revision < 6 || stalled.hasUnreadEvents());
        stalled.read();
        for (long each = 2; each <= revision; each++) {
            assertThat(stalled.next(1)).containsExactly(each + " a=" + large);
        }
    }

    @Test
    void sendsLargeRevisionInPartsOrCancelsWatcher() {
        List<String> deletions = new ArrayList<>();
        for (int i = 100; i < 800; i++) {
            store.put("k" + i, "x".repeat(100_000));
            deletions.add("702 k" + i + " deleted");
        }
        TestClient inParts = store.client();
        inParts.watch(new WatchRequest(bytes("k"), bytes("l"), 702, true, true, true, true));
        TestClient withoutParts = store.client();
        withoutParts.watch(new WatchRequest(bytes("k"), bytes("l"), 702, true, true, true, false));
        TestClient small = store.client();
        small.watch(new WatchRequest(bytes("k799"), bytes("l"), 702, true, true, true, false));
        TestClient smaller = store.client();
        smaller.watch(new WatchRequest(bytes("k720"), bytes("l"), 702, true, true, true, false));
        store.apply(new DeleteRange(bytes("k"), bytes("l"), false));
        store.put("k", "next");

        assertThat(withoutParts.next(1)).singleElement().asString().contains("702", "fragment");
        assertThat(small.next(1)).containsExactly("702 k799 deleted");
        assertThat(smaller.next(80)).isEqualTo(deletions.subList(620, 700));
        List<String> received = new ArrayList<>();
        while (!received.contains("703 k=next")) {
            received.addAll(inParts.next(1));
        }
        assertThat(received).contains("part", "last part").endsWith("703 k=next");
        received.removeIf(text -> text.endsWith("part"));
        received.removeLast();
        assertThat(received).isEqualTo(deletions);
    }

    @Test
    void watcherContinuesAfterInstallation() {
        TestClient client = store.client();
        client.watch(WatchRequest.ofKey(bytes("a"), 2));
        store.put("a", "1");
        assertThat(client.next(1)).containsExactly("2 a=1");
        store.replaceBy(later -> {
            later.put("a", "2");
            later.put("a", "3");
        });
        assertThat(client.next(2)).containsExactly("3 a=2", "4 a=3");
        store.put("a", "4");
        assertThat(client.next(1)).containsExactly("5 a=4");
        store.replaceBy(later -> {
            later.put("a", "5");
            later.put("a", "6");
            later.put("a", "7");
            later.apply(new Compact(8));
        });
        assertThat(client.next(1)).containsExactly("compacted 8");
    }

    @Test
    void waitForDeletionFailsWhenNodeStops() {
        store.watches().close();

        assertThatThrownBy(() -> DeletionWait.of(store.watches(), List.of(bytes("lock")), 2)
                        .get(120, TimeUnit.SECONDS))
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(DeletionWait.MissedException.class);
    }

    @Test
    void waitsForDeletion() throws Exception {
        store.put("lock", "mine");
        CompletableFuture<Long> deletion = DeletionWait.of(store.watches(), List.of(bytes("lock")), 3);
        store.put("lock", "still mine");
        store.delete("lock");
        assertThat(deletion.get(120, TimeUnit.SECONDS)).isEqualTo(4);
        store.put("lock", "again");
        store.apply(new Compact(5));
        assertThatThrownBy(() -> DeletionWait.of(store.watches(), List.of(bytes("lock")), 2)
                        .get(120, TimeUnit.SECONDS))
                .isInstanceOf(ExecutionException.class)
                .cause()
                .isInstanceOf(DeletionWait.MissedException.class)
                .hasMessageContaining("compacted");
        Await.until(
                "the thread that has completed the waits has released them",
                Duration.ofMinutes(2),
                () -> store.watches().clients() == 0 && store.watches().watchers() == 0);
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Tier.size(2, 10));
    }

    /** Starts watchers that sometimes pause, while keys change. Each watcher must get exactly its changes from the log. */
    @ParameterizedTest
    @MethodSource("seeds")
    void eachWatcherGetsExactlyItsChanges(long seed) {
        Random random = new Random(seed);
        List<TestClient> clients = new ArrayList<>();
        for (int i = 0; i < 3000; i++) {
            change(random);
            if (random.nextInt(30) == 0) {
                TestClient client = store.client();
                byte[] end = random.nextInt(3) == 0 ? new byte[0] : random.nextInt(3) == 0 ? new byte[1] : bytes("z");
                client.watch(WatchRequest.ofKey(key(random), Math.max(2, store.revision() + 20 - random.nextInt(200)))
                        .withRangeEnd(end));
                clients.add(client);
            }
            if (random.nextInt(10) == 0 && !clients.isEmpty()) {
                TestClient any = clients.get(random.nextInt(clients.size()));
                if (random.nextBoolean()) {
                    any.stopReading();
                    clients.forEach(TestClient::evict);
                } else {
                    any.read();
                }
            }
        }
        for (int i = 0; i < 30; i++) {
            store.put("a", "last"); // beyond all future revisions
        }
        List<TestStore.Event> events = store.events();
        for (TestClient client : clients) {
            client.read();
            List<String> expected = TestStore.Event.expected(events, client.request());
            assertThat(client.next(expected.size())).isEqualTo(expected);
        }
    }

    private void change(Random random) {
        switch (random.nextInt(6)) {
            case 0 -> store.apply(DeleteRange.of(key(random)));
            case 1 -> {
                List<TxnOperation> puts = new ArrayList<>();
                for (int i = 0; i < 20; i++) {
                    puts.add(Put.of(bytes("t" + i), bytes("x".repeat(random.nextInt(2000)))));
                }
                store.apply(new Txn(List.of(), puts, List.of()));
            }
            default -> store.apply(Put.of(key(random), bytes("v" + random.nextInt())));
        }
    }

    private static byte[] key(Random random) {
        return bytes(String.valueOf((char) ('a' + random.nextInt(26))));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
