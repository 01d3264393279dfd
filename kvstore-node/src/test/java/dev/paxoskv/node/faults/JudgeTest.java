package dev.paxoskv.node.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Stored;
import dev.paxoskv.node.faults.WatchLog.Change;
import dev.paxoskv.node.simulation.clients.Call;
import dev.paxoskv.node.simulation.clients.History;
import dev.paxoskv.node.simulation.clients.Operations.CompareAndSet;
import dev.paxoskv.node.simulation.clients.Operations.Delete;
import dev.paxoskv.node.simulation.clients.Operations.Put;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a run without violations passes, and that each kind of violation is found. */
class JudgeTest {
    private final History history = new History();
    private final WatchLog watcher = new WatchLog("watcher", 1);
    private final Node first = new Node();
    private final Node second = new Node();

    /** A node with a list of all stored versions. */
    private static final class Node implements Judge.Contents {
        private final List<Stored> versions = new ArrayList<>();

        @Override
        public List<Stored> at(long revision) {
            Map<String, Stored> latest = new TreeMap<>();
            versions.stream()
                    .filter(each -> each.modRevision() <= revision)
                    .forEach(each -> latest.put(each.key(), each));
            return List.copyOf(latest.values());
        }
    }

    /** Revision 2 is a=1, revision 3 is b=2. */
    @BeforeEach
    void twoWrites() {
        put("a", 1, 2);
        put("b", 2, 3);
        watched(2, "a", "1");
        watched(3, "b", "2");
        stored(new Stored("a", 1, 2, 1));
        stored(new Stored("b", 2, 3, 1));
    }

    private void stored(Stored version) {
        first.versions.add(version);
        second.versions.add(version);
    }

    private void readWithoutRevision(String key, @Nullable String value) {
        history.answered(history.read(0, false, key), Judge.NO_REVISION, true, value);
    }

    private List<String> violationsOfNodes(long revision) {
        return Judge.judge(history, List.of(first, second), revision);
    }

    private void put(String key, long number, long revision) {
        history.answered(history.write(number, new Put(key, Long.toString(number))), revision, true, null);
    }

    private void watched(long revision, String key, String value) {
        watcher.add(List.of(new Change(revision, key, value)));
    }

    private List<String> violations(WatchLog... more) {
        List<WatchLog> all = new ArrayList<>(List.of(watcher));
        all.addAll(List.of(more));
        return Judge.judge(history, all);
    }

    @Test
    void acceptsRunWithoutViolation() {
        Call unknown = history.write(3, new Put("a", "3"));
        Call read = history.read(4, false, "b");
        history.answered(read, 3, true, "2");
        assertThat(violations(watcher)).isEmpty();

        watched(4, "a", "3");
        assertThat(unknown.end).isEqualTo(Call.End.OPEN);
        assertThat(violations(watcher)).isEmpty();
    }

    @Test
    void findsLostWrite() {
        put("a", 3, 4);
        assertThat(violations()).anyMatch(text -> text.startsWith("an acknowledged write is lost"));
    }

    @Test
    void findsLostDelete() {
        Call delete = history.write(3, new Delete("a"));
        history.answered(delete, 4, true, null);
        assertThat(violations()).anyMatch(text -> text.startsWith("an acknowledged write is lost"));
    }

    @Test
    void findsWriteThatTookEffectTwice() {
        watched(4, "a", "1");
        assertThat(violations()).anyMatch(text -> text.contains("took effect twice"));
    }

    @Test
    void findsRejectedWriteThatTookEffect() {
        history.nothing(history.write(3, new Put("a", "3")));
        history.answered(history.write(4, new CompareAndSet("a", "9", "4")), 4, false, null);
        watched(5, "a", "3");
        watched(6, "a", "4");
        assertThat(violations())
                .filteredOn(text -> text.contains("was told that it did not"))
                .hasSize(2);
    }

    @Test
    void findsWriteOfNoClient() {
        watched(4, "a", "9");
        assertThat(violations()).anyMatch(text -> text.contains("was written by no client"));
    }

    @Test
    void findsStaleRead() {
        put("a", 3, 4);
        watched(4, "a", "3");
        history.answered(history.read(4, false, "a"), 3, true, "1");
        assertThat(violations()).anyMatch(text -> text.startsWith("real time"));
    }

    @Test
    void findsReadOfWrongValue() {
        history.answered(history.read(3, true, "a"), 3, true, "2");
        assertThat(violations()).anyMatch(text -> text.startsWith("a read shows another value"));
    }

    @Test
    void findsDifferentWatchers() {
        assertThat(violations(new WatchLog("other", 1))).anyMatch(text -> text.startsWith("change 0 is"));
    }

    @Test
    void findsDeleteOfNoClient() {
        watcher.add(List.of(new Change(4, "a", null)));
        assertThat(violations()).anyMatch(text -> text.contains("was written by no client"));
    }

    @Test
    void findsRevisionThatWasGrantedTwice() {
        put("a", 3, 3);
        assertThat(violations()).anyMatch(text -> text.startsWith("revision 3 was granted to"));
    }

    @Test
    void acceptsTransactionWithTwoKeys() {
        List<Call> both = List.of(history.write(3, new Put("a", "3")), history.write(4, new Put("b", "3")));
        both.forEach(call -> history.answered(call, 4, true, null));
        watcher.add(List.of(new Change(4, "a", "3"), new Change(4, "b", "3")));
        assertThat(violations()).isEmpty();
    }

    @Test
    void acceptsCorrectNodes() {
        history.nothing(history.write(3, new Put("a", "3")));
        put("a", 4, 4);
        stored(new Stored("a", 4, 4, 2));
        readWithoutRevision("a", "4");
        readWithoutRevision("b", "2");
        readWithoutRevision("c", null);
        assertThat(violationsOfNodes(4)).isEmpty();
    }

    @Test
    void acceptsUnknownWriteThatNodesHaveOrLack() {
        history.write(3, new Put("b", "3"));
        assertThat(violationsOfNodes(3)).isEmpty();

        stored(new Stored("b", 3, 4, 2));
        readWithoutRevision("b", "2");
        readWithoutRevision("b", "3");
        assertThat(violationsOfNodes(4)).isEmpty();
    }

    @Test
    void findsWriteThatNodesLack() {
        put("a", 3, 4);
        assertThat(violationsOfNodes(3)).anyMatch(text -> text.startsWith("an acknowledged write is lost: #3"));
    }

    @Test
    void findsWriteThatNodesLackBeforeALaterOne() {
        put("a", 3, 4);
        stored(new Stored("a", 3, 4, 2));
        first.versions.removeFirst();
        second.versions.removeFirst();
        assertThat(violationsOfNodes(4)).anyMatch(text -> text.startsWith("an acknowledged write is lost: #1"));
    }

    @Test
    void findsDifferentNodes() {
        second.versions.set(1, new Stored("b", 9, 3, 1));
        assertThat(violationsOfNodes(3)).anyMatch(text -> text.startsWith("nodes 0 and 1 differ at revision 3"));
    }

    @Test
    void findsWriteThatNodesAppliedTwice() {
        stored(new Stored("b", 2, 4, 2));
        assertThat(violationsOfNodes(4)).anyMatch(text -> text.contains("took effect twice"));
    }

    @Test
    void findsRevisionWithoutWrite() {
        assertThat(violationsOfNodes(4)).containsExactly("revision 4 has no write");
    }

    @Test
    void findsVersionThatDoesNotCountTheWrites() {
        put("b", 3, 4);
        stored(new Stored("b", 3, 4, 3));
        assertThat(violationsOfNodes(4)).singleElement().asString().contains("cannot follow");
    }

    @Test
    void findsKeyThatNoClientWrote() {
        stored(new Stored("stray", 1, 3, 1));
        assertThat(violationsOfNodes(3)).singleElement().asString().contains("stray", "was written by no client");
    }

    @Test
    void findsRejectedWriteThatWasRead() {
        history.nothing(history.write(3, new Put("a", "3")));
        readWithoutRevision("a", "3");
        assertThat(violationsOfNodes(3)).anyMatch(text -> text.startsWith("a read shows another value than 1"));
    }

    @Test
    void findsStaleReadsWithoutRevision() {
        history.write(3, new Put("a", "3"));
        stored(new Stored("a", 3, 4, 2));
        readWithoutRevision("a", "3");
        readWithoutRevision("a", "1");
        readWithoutRevision("b", null);
        assertThat(violationsOfNodes(4))
                .filteredOn(text -> text.startsWith("a read shows another value"))
                .hasSize(2);
    }
}
