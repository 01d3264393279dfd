package dev.paxoskv.node.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.versions.BlockSizes;
import dev.paxoskv.node.data.storage.versions.HeapStateFile;
import dev.paxoskv.node.data.storage.versions.VersionStore;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The watches have no threads, so each test decides where a watcher is when its events are dropped. */
class OutboxEvictionTest {
    private final HeapStateFile file = new HeapStateFile();
    private final StateMachine machine = new StateMachine(
            new VersionStore(file, file.heads(), 1 << 20, new BlockSizes(300, 6, 2), System::nanoTime), Limits.DEFAULT);
    private final Watches watches = new Watches(machine::view);
    private final WatchOutbox<String> outbox = watches.open(() -> {});
    private long slot;

    @BeforeEach
    void openSession() {
        apply(new Operation.OpenSession(1, 1));
    }

    @Test
    void eventsComeAgainOnlyWhenTheClientReadsAndNoProgressPassesThem() {
        ProgressRequest progress = new ProgressRequest(List.of(watch(2)), 1);
        put("ab", 1);
        watches.report(progress);
        rounds(5);
        outbox.add("created");

        outbox.evict();
        outbox.report(progress, 3);
        rounds(5);

        assertThat(watches.backlogBytes()).isZero();
        assertThat(read()).containsExactly("created", "progress 0", "progress 0", "2", "3");
        watches.report(progress);
        assertThat(read()).containsExactly("progress 3");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aLaggingWatcherMissesNothingAndNoHeaderPassesAnEvent(int steps) {
        put("abcde", 600_000);
        watch(2);
        List<String> seen = new ArrayList<>();
        for (int step = 1; step < steps; step++) {
            rounds(1);
            take(seen);
        }
        rounds(1);
        assertThat(outbox.hasEvents()).isTrue();
        outbox.evict();
        seen.addAll(read());
        assertThat(seen).containsExactly("2", "3", "4", "5", "6");
    }

    @Test
    void refusesLaterItemsOfAWatcherThatIsNotRewoundYet() {
        Watcher watcher = watch(2);
        put("a", 1);
        rounds(1);
        List<KeyChange> changes = ((Item.Events<String>) outbox.waiting().getFirst()).changes();
        outbox.evict();
        assertThat(outbox.take()).isNull();
        assertThat(outbox.offer(watcher, changes, 3, true)).isFalse();
    }

    @Test
    void aCompactionOfDroppedEventsCancelsTheWatcher() {
        watch(2);
        put("abc", 1);
        rounds(5);
        outbox.evict();
        apply(new Operation.Compact(4));
        assertThat(read()).containsExactly("compacted 4");
    }

    @Test
    void aLargeRevisionStaysBehindDroppedEvents() {
        put("abcde", 1_000_000);
        watch(7);
        put("f", 1);
        apply(new Operation.DeleteRange(new byte[] {'a'}, new byte[] {'z'}, false));
        rounds(5);
        outbox.evict();
        assertThat(read()).containsExactly("7", "large 8");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theEndOfAWatcherHidesNoDroppedEvents(boolean endsFirst) {
        Watcher watcher = watch(2);
        put("ab", 1);
        rounds(5);
        List<Runnable> steps = List.of(() -> watcher.end("too large"), outbox::evict);
        (endsFirst ? steps : steps.reversed()).forEach(Runnable::run);
        rounds(5);
        assertThat(read()).containsExactly("end");
    }

    @Test
    void theEventsBeforeAnOversizedRevisionPrecedeTheCancellation() {
        for (byte key = 0; key < 70; key++) {
            apply(Operation.Put.of(new byte[] {'a', key}, new byte[1_000_000]));
        }
        put("b", 1);
        apply(new Operation.DeleteRange(new byte[] {'a'}, new byte[] {'z'}, false));
        watches.watch(new WatchRequest(new byte[] {'a'}, new byte[] {'z'}, 72, true, true, true, false), outbox, 1);
        assertThat(read()).containsExactly("72", "compacted 0");
    }

    @Test
    void aWatcherThatHasLostNothingEndsAlone() {
        watch(2);
        put("a", 1);
        rounds(5);
        watch(3).end("too large");
        outbox.evict();
        assertThat(outbox.take()).isInstanceOf(Item.Canceled.class);
        assertThat(read()).containsExactly("2");
    }

    @Test
    void aStreamEndsOnlyIfItGetsNoEventBetweenSeveralEvictions() {
        watch(2);
        for (int revision = 2; revision <= 3; revision++) {
            put("a", 1);
            missTurns(WatchOutbox.MOST_EVICTIONS - 1);
            assertThat(read()).containsExactly(Integer.toString(revision));
        }
        put("a", 1);
        missTurns(WatchOutbox.MOST_EVICTIONS - 1);
        outbox.evict();
        assertThat(outbox.take()).isInstanceOf(Item.End.class);
        assertThat(watches.evictions()).isEqualTo(3L * WatchOutbox.MOST_EVICTIONS - 2);
    }

    private void missTurns(int count) {
        rounds(5);
        for (int i = 0; i < count; i++) {
            outbox.evict();
            assertThat(outbox.take()).isNull();
            rounds(5);
        }
    }

    private Watcher watch(long revision) {
        return watches.watch(
                new WatchRequest(new byte[] {'a'}, new byte[] {'z'}, revision, true, true, true, true), outbox, 1);
    }

    private void apply(Operation operation) {
        machine.apply(7, slot, slot, operation);
        machine.finishSlot(slot++);
    }

    private void put(String keys, int bytes) {
        keys.chars().forEach(key -> apply(Operation.Put.of(new byte[] {(byte) key}, new byte[bytes])));
    }

    private void rounds(int count) {
        for (int i = 0; i < count; i++) {
            watches.round();
        }
    }

    private List<String> read() {
        List<String> seen = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            take(seen);
            rounds(1);
        }
        return seen;
    }

    private void take(List<String> seen) {
        for (Item<String> item = outbox.take(); item != null; item = outbox.take()) {
            switch (item) {
                case Item.Events<String> events -> {
                    events.changes()
                            .forEach(change ->
                                    seen.add(Long.toString(change.version().modRevision())));
                    assertThat(events.revision())
                            .as("each later revision has an event")
                            .hasToString(seen.getLast());
                }
                case Item.Large<String>(LargeRevision large) -> seen.add("large " + large.revision());
                case Item.Canceled<String> canceled -> seen.add("compacted " + canceled.compactRevision());
                case Item.Progress<String> progress -> seen.add("progress " + progress.revision());
                case Item.Message<String>(String message) -> seen.add(message);
                case Item.End<String> _ -> seen.add("end");
            }
        }
    }
}
