package dev.paxoskv.node.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.faults.WatchLog.Change;
import dev.paxoskv.node.simulation.clients.Call;
import dev.paxoskv.node.simulation.clients.History;
import dev.paxoskv.node.simulation.clients.Operations.CompareAndSet;
import dev.paxoskv.node.simulation.clients.Operations.Delete;
import dev.paxoskv.node.simulation.clients.Operations.Put;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a run without violations passes, and that each kind of violation is found. */
class JudgeTest {
    private final History history = new History();
    private final WatchLog watcher = new WatchLog("watcher", 1);

    /** Revision 2 is a=v1, revision 3 is b=v2. */
    @BeforeEach
    void twoWrites() {
        put("a", 1, 2);
        put("b", 2, 3);
        watched(2, "a", "v1");
        watched(3, "b", "v2");
    }

    private void put(String key, long number, long revision) {
        history.answered(history.write(number, new Put(key, "v" + number)), revision, true, null);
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
        Call unknown = history.write(3, new Put("a", "v3"));
        Call read = history.read(4, false, "b");
        history.answered(read, 3, true, "v2");
        assertThat(violations(watcher)).isEmpty();

        watched(4, "a", "v3");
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
        watched(4, "a", "v1");
        assertThat(violations()).anyMatch(text -> text.contains("took effect twice"));
    }

    @Test
    void findsRejectedWriteThatTookEffect() {
        history.nothing(history.write(3, new Put("a", "v3")));
        history.answered(history.write(4, new CompareAndSet("a", "v9", "v4")), 4, false, null);
        watched(5, "a", "v3");
        watched(6, "a", "v4");
        assertThat(violations())
                .filteredOn(text -> text.contains("was told that it did not"))
                .hasSize(2);
    }

    @Test
    void findsWriteOfNoClient() {
        watched(4, "a", "v9");
        assertThat(violations()).anyMatch(text -> text.contains("was written by no client"));
    }

    @Test
    void findsStaleRead() {
        put("a", 3, 4);
        watched(4, "a", "v3");
        history.answered(history.read(4, false, "a"), 3, true, "v1");
        assertThat(violations()).anyMatch(text -> text.startsWith("real time"));
    }

    @Test
    void findsReadOfWrongValue() {
        history.answered(history.read(3, true, "a"), 3, true, "v2");
        assertThat(violations()).anyMatch(text -> text.startsWith("a read shows another value"));
    }

    @Test
    void findsDifferentWatchers() {
        assertThat(violations(new WatchLog("other", 1))).anyMatch(text -> text.startsWith("change 0 is"));
    }
}
