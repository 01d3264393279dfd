package dev.paxoskv.client;

import static dev.paxoskv.client.ScriptedNode.CLOSE;
import static dev.paxoskv.client.ScriptedNode.STREAM;
import static dev.paxoskv.client.ScriptedNode.change;
import static dev.paxoskv.client.ScriptedNode.json;
import static dev.paxoskv.client.ScriptedNode.problem;
import static dev.paxoskv.client.ScriptedNode.progress;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.error.CompactedException;
import dev.paxoskv.client.model.Entry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PrefixCopyTest extends TwoNodes {
    private static final String LISTED =
            json("{'revision':'4','items':[{'key':'e/b','value':'B','create_revision':'2'}]}");
    private static final String JOINS = "{'type':'put','key':'e/a','value':'A','create_revision':'5'}";
    private static final String LEAVES = "{'type':'delete','key':'e/b'}";

    private final BlockingQueue<String> seen = new LinkedBlockingQueue<>();

    PrefixCopyTest() {
        List.of(first, second).forEach(node -> node.always("POST /api/v1/txn", problem(503, "no_leader", "none")));
    }

    private static String event(long revision, String changes) {
        return change(revision).replace("[]", "[" + changes.replace("'", "\"") + "]");
    }

    private PrefixCopy copy() {
        return kv.copy(
                Keys.prefix("e/"),
                copy -> seen.add(
                        copy.entries().stream().map(Entry::value).toList() + (copy.isStale() ? " stale" : "")));
    }

    private void assertSees(String... states) throws InterruptedException {
        for (String state : states) {
            assertThat(seen.take()).isEqualTo(state);
        }
    }

    @Test
    void showsWholeRevisionsUntilItsClientIsClosed() throws InterruptedException {
        first.answers(LISTED, STREAM + event(5, JOINS + "," + LEAVES));
        PrefixCopy copy = copy();

        assertSees("[B]", "[A]");
        assertThat(first.requests().get(1)).contains("from_revision=5 ");
        kv.close();
        assertThat(copy.isStale()).isTrue();
        assertThat(copy.get("e/a")).isPresent();
        assertThat(copy.awaitRevision(6, PATIENCE)).isFalse();
    }

    @Test
    void replacesItsKeysAfterACompaction() throws InterruptedException {
        first.answers(LISTED, problem(410, "compacted", "none"));
        PrefixCopy copy = copy();
        assertSees("[B]", "[B] stale");
        assertThat(copy.failure()).containsInstanceOf(CompactedException.class);

        first.answers(problem(403, "permission_denied", "none"), json("{'revision':'9'}"), STREAM + event(10, JOINS));

        assertSees("[]", "[A]");
        assertThat(copy.failure()).isEmpty();
    }

    @Test
    void isStaleUntilItHasCaughtUp() throws InterruptedException {
        first.answers(LISTED, STREAM + progress(4) + CLOSE);
        second.answers(
                STREAM.replace("OK", "OK\r\nX-KV-Revision: 6") + progress(4) + event(5, JOINS) + event(6, LEAVES));
        PrefixCopy copy = copy();

        assertSees("[B]", "[B] stale", "[A, B] stale", "[A] stale", "[A]");
        assertThat(copy.revision()).isEqualTo(6);
    }

    private CopyOptions recording() {
        return new CopyOptions()
                .onChange((_, changes) -> seen.add(changes.stream()
                        .map(change -> change.type() + " " + change.key() + "=" + change.value()
                                + (change.prev() == null
                                        ? ""
                                        : " was " + change.prev().value()))
                        .toList()
                        .toString()))
                .onStaleness(copy -> seen.add(copy.isStale() ? "stale" : "current"));
    }

    @Test
    void passesOnTheListEachRevisionAndTheDifferencesAfterAnotherList() throws InterruptedException {
        String compacted = problem(410, "compacted", "none");
        String later = json("{'revision':'9','items':[{'key':'e/c','value':'C'},{'key':'e/d','value':'D'}]}");
        first.answers(LISTED, STREAM + event(5, JOINS + "," + LEAVES) + CLOSE, compacted);
        first.answers(later, compacted, later, compacted, later.replace("\"C\"", "\"X\""), STREAM);
        try (PaxosKvClient single =
                PaxosKvClient.builder(first.url()).timeout(PATIENCE).build()) {
            single.copy(Keys.prefix("e/"), recording());

            assertSees("[put e/b=B]", "[put e/a=A, delete e/b= was B]", "stale");
            assertSees("[delete e/a= was A, put e/c=C, put e/d=D]", "current", "stale");
            assertSees("current", "stale", "[put e/c=X was C]", "current");
        }
    }

    @Test
    void startsInTheBackgroundAndRepeatsTheFirstList() throws InterruptedException {
        PrefixCopy copy = kv.copy(Keys.prefix("e/"), recording().inBackground());
        assertThat(copy.isStale()).isTrue();
        assertThat(copy.entries()).isEmpty();
        assertThat(copy.awaitLoaded(Duration.ZERO)).isFalse();

        first.answers(problem(403, "permission_denied", "none"), json("{'revision':'4'}"), STREAM + event(5, JOINS));

        assertThat(copy.awaitLoaded(PATIENCE)).isTrue();
        assertThat(seen).contains("[]", "current");
        assertSees("[]", "current", "[put e/a=A]");
    }

    @Test
    void closingEndsTheWaitForTheFirstList() throws InterruptedException {
        PrefixCopy copy = kv.copy(Keys.prefix("e/"), recording().inBackground());
        first.nextRequest();
        kv.close();

        assertThat(copy.awaitLoaded(PATIENCE)).isFalse();
        assertThat(seen).isEmpty();
    }

    static List<Runnable> faults() {
        return List.of(
                () -> throwUndeclared(new IllegalStateException("a bug of the program")),
                () -> throwUndeclared(new AssertionError("a bug of the program")),
                () -> throwUndeclared(new IOException("a full disk")),
                () -> Thread.currentThread().interrupt());
    }

    @ParameterizedTest
    @MethodSource("faults")
    void outlastsAFailingListener(Runnable fault) throws InterruptedException {
        first.answers(LISTED, STREAM + event(5, JOINS) + event(6, LEAVES));
        PrefixCopy copy = kv.copy(Keys.prefix("e/"), changed -> fault.run());

        assertThat(copy.awaitRevision(6, PATIENCE)).isTrue();
        assertThat(copy.failure()).isEmpty();
    }

    @Test
    void anObserverSeesEachLeaderOnce() throws InterruptedException {
        first.answers(LISTED, STREAM + event(5, JOINS) + event(6, LEAVES) + event(7, LEAVES.replace("e/b", "e/a")));

        kv.observe(
                "e",
                election -> seen.add(election.leader()
                        .map(leader -> leader.value() + "@" + leader.revision())
                        .orElse("none")));

        assertSees("B@2", "A@5", "none");
    }
}
