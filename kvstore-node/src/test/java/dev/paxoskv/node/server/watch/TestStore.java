package dev.paxoskv.node.server.watch;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.data.storage.versions.BlockSizes;
import dev.paxoskv.node.data.storage.versions.HeapStateFile;
import dev.paxoskv.node.data.storage.versions.VersionStore;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A state machine with watchers, on the storage engine of a node. */
final class TestStore {
    private static final long SESSION = 7;
    private static final BlockSizes SMALL = new BlockSizes(300, 6, 2);

    private final List<Operation> log = new ArrayList<>();
    private volatile StateMachine machine = machine();
    private final Watches watches;

    TestStore() {
        this(64 << 20);
    }

    TestStore(long backlogBytes) {
        watches = new Watches(() -> machine.view(), backlogBytes);
        watches.start();
    }

    private static StateMachine machine() {
        StateMachine machine = new StateMachine(
                new VersionStore(new HeapStateFile(), new HeapStateFile(), 1 << 20, SMALL, System::nanoTime),
                Limits.DEFAULT);
        machine.apply(SESSION, 0, 0, new Operation.OpenSession(1, 1));
        return machine;
    }

    Watches watches() {
        return watches;
    }

    TestClient client() {
        return new TestClient(watches);
    }

    long revision() {
        return machine.view().revision();
    }

    void apply(Operation operation) {
        log.add(operation);
        machine.apply(SESSION, log.size(), log.size(), operation);
        machine.finishSlot(log.size());
        watches.published();
    }

    void put(String key, String value) {
        apply(Operation.Put.of(key.getBytes(UTF_8), value.getBytes(UTF_8)));
    }

    void delete(String key) {
        apply(Operation.DeleteRange.of(key.getBytes(UTF_8)));
    }

    /** Replaces the state machine with one that has applied the same operations and more. */
    void replaceBy(Consumer<TestStore> later) {
        TestStore other = new TestStore();
        log.forEach(other::apply);
        later.accept(other);
        log.clear();
        log.addAll(other.log);
        other.watches.close();
        machine = other.machine;
        watches.published();
    }

    /** A change, and its event in the format of {@link TestClient}. */
    record Event(KeyChange change, String text) {
        private boolean isFor(WatchRequest request) {
            return change.version().modRevision() >= request.revision()
                    && Keys.compare(change.key(), request.from()) >= 0
                    && Keys.isBefore(change.key(), request.to());
        }

        /** Returns the texts of the events that a watcher must receive. */
        static List<String> expected(List<Event> events, WatchRequest request) {
            return events.stream()
                    .filter(event -> event.isFor(request))
                    .map(Event::text)
                    .toList();
        }
    }

    /** Returns the events of all changes. */
    List<Event> events() {
        List<Event> events = new ArrayList<>();
        VersionCursor changes = machine.view().changes(1, 0);
        while (changes.next()) {
            KeyChange change = new KeyChange(changes.key(), changes.version());
            events.add(new Event(change, TestClient.text(change)));
        }
        return events;
    }
}
