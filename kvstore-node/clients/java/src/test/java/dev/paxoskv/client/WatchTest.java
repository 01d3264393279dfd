package dev.paxoskv.client;

import static dev.paxoskv.client.ScriptedNode.CLOSE;
import static dev.paxoskv.client.ScriptedNode.STREAM;
import static dev.paxoskv.client.ScriptedNode.change;
import static dev.paxoskv.client.ScriptedNode.json;
import static dev.paxoskv.client.ScriptedNode.problem;
import static dev.paxoskv.client.ScriptedNode.progress;
import static dev.paxoskv.client.ScriptedNode.response;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.client.error.CompactedException;
import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.internal.http.EventStream;
import dev.paxoskv.client.internal.http.Http;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.http.Terms;
import dev.paxoskv.client.internal.http.WatchMonitor;
import dev.paxoskv.client.model.WatchEvent;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WatchTest extends TwoNodes {
    private static final String AT_4 = json("{'revision':'4'}");

    private static long next(Watch watch) throws InterruptedException {
        return watch.poll(PATIENCE).orElseThrow().revision();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "data: {\"revi",
                "data: {}\nid: 6\n",
                "event: problem\ndata: {\"code\":\"overloaded\"}\n\n",
                "data: {\"revievent: problem\ndata: {\"code\":\"overloaded\"}\n\n"
            })
    void resumesAfterTheLastCompleteEvent(String end) throws InterruptedException {
        first.answers(AT_4, STREAM + progress(4) + change(5) + end + CLOSE);
        second.answers(STREAM + progress(3) + change(5) + change(6));

        Watch watch = kv.watch(Keys.prefix("a/"));

        assertThat(watch.revision()).isEqualTo(4);
        assertThat(next(watch)).isEqualTo(5);
        assertThat(next(watch)).isEqualTo(6);
        assertThat(watch.poll(Duration.ZERO)).isEmpty();
        assertThat(second.nextRequest()).contains("prefix=a%2F&from_revision=5 ", "Last-Event-ID: 5\r\n");
    }

    @Test
    void outlastsAnOutageAndReportsIt() throws Exception {
        String down = problem(503, "not_serving", "none");
        first.answers(AT_4, down, json("<html>"), STREAM + change(5));
        second.close();
        List<String> outages = new CopyOnWriteArrayList<>();

        assertThat(next(kv.watch(Keys.of("a"), new WatchOptions().onOutage(outages::add))))
                .isEqualTo(5);
        assertThat(outages).hasSize(2);
    }

    @Test
    void membersThatFailOneAtATimeAreNoOutage() throws InterruptedException {
        String failure = "event: problem\ndata: {\"code\":\"overloaded\"}\n\n";
        first.answers(AT_4, STREAM + progress(4) + failure, STREAM + change(6));
        second.answers(STREAM + progress(4) + change(5) + failure);
        List<String> outages = new CopyOnWriteArrayList<>();
        Watch watch = kv.watch(Keys.of("a"), new WatchOptions().onOutage(outages::add));

        assertThat(next(watch)).isEqualTo(5);
        assertThat(next(watch)).isEqualTo(6);
        assertThat(outages).isEmpty();
    }

    @Test
    void deliversItsEventsBeforeACompaction() throws InterruptedException {
        first.answers(AT_4, STREAM + change(5) + "event: problem\ndata: {\"code\":\"compacted\"}\n\n");
        Watch watch = kv.watch(Keys.of("a"));

        assertThat(next(watch)).isEqualTo(5);
        assertThatThrownBy(() -> next(watch)).isInstanceOf(CompactedException.class);
    }

    @Test
    void doesNotContinueInAnotherCluster() throws InterruptedException {
        first.answers(AT_4, STREAM.replace("OK", "OK\r\nX-KV-Cluster-Id: 0a") + change(5) + CLOSE);
        second.answers(STREAM.replace("OK", "OK\r\nX-KV-Cluster-Id: 0b") + change(6));
        Watch watch = kv.watch(Keys.of("a"));
        assertThat(next(watch)).isEqualTo(5);
        assertThatThrownBy(() -> next(watch))
                .isInstanceOf(CompactedException.class)
                .hasMessageContaining("cluster 0b");
    }

    @Test
    void tellsARestoreFromACompaction() {
        String before = response(200, "X-KV-Cluster-Id: 0a", "{'revision':'4'}");
        String gone = "{'code':'compacted','detail':'raise the retention'}";
        first.answers(before, response(410, "X-KV-Cluster-Id: 0a", gone));
        assertThatThrownBy(() -> next(kv.watch(Keys.of("a")))).hasMessageContaining("retention");

        first.answers(before, response(410, "X-KV-Cluster-Id: 0b", gone));
        assertThatThrownBy(() -> next(kv.watch(Keys.of("a"))))
                .isInstanceOf(CompactedException.class)
                .hasMessageContaining("cluster 0b");
    }

    @Test
    void limitsAnEvent() {
        first.answers(AT_4, STREAM + "data: " + "x".repeat(200));

        assertThatThrownBy(() -> next(kv.watch(Keys.of("a"), new WatchOptions().maxEventBytes(100))))
                .hasMessageContaining("larger than 100 bytes");
    }

    @Test
    void endsWithItsClient() throws InterruptedException {
        first.answers(AT_4, STREAM + change(5) + change(6) + change(7));
        Watch watch = kv.watch(Keys.of("a"));

        watch.forEach(event -> kv.close());

        assertThat(watch.revision()).isEqualTo(5);
        assertThatThrownBy(() -> next(watch)).isInstanceOf(IllegalStateException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 503 X\r\nContent-Length: 0\r\n\r\n", CLOSE})
    void leavesASilentMemberThatIsNotReady(String readiness) {
        first.answers(STREAM + progress(4));

        assertMovesToSecond(Duration.ofMillis(10), readiness);
    }

    @Test
    void leavesAMemberThatStaysBehindTheCluster() {
        first.answers(STREAM + progress(4).repeat(3));

        assertMovesToSecond(Duration.ofNanos(1), json("{}"));
    }

    @Test
    void oldReportsInTheBufferDoNotCountAgainstTheMember() {
        first.answers(STREAM + progress(4).repeat(5) + change(5), problem(410, "compacted", "none"));
        List<Long> seen = new ArrayList<>();
        try (RestClient rest =
                new RestClient(() -> new Http(null, PATIENCE), List.of(URI.create(first.url())), Terms.LIBRARY)) {
            new EventStream(rest, KeyCalls.WATCH, new WatchMonitor(rest, PATIENCE, client -> 9), reasons -> {})
                    .read(data -> !seen.add(data.as(WatchEvent.class).revision()));
        }
        assertThat(seen).containsExactly(5L);
    }

    @Test
    void outlastsAnExpiredAndAMissingToken() throws InterruptedException {
        String expired = problem(401, "invalid_token", "none");
        first.answers(AT_4, expired, expired, expired, STREAM + change(5));
        AtomicInteger reads = new AtomicInteger();
        Supplier<String> file = () -> {
            if (reads.incrementAndGet() == 2) {
                throwUndeclared(new IOException("no such file"));
            }
            return reads.get() == 3 ? "" : "t" + reads;
        };
        try (PaxosKvClient user = PaxosKvClient.builder(first.url()).token(file).build()) {
            assertThat(next(user.watch(Keys.of("a"), new WatchOptions().onOutage(reasons -> {}))))
                    .isEqualTo(5);
        }
        assertThat(first.requests().subList(0, 3)).allMatch(request -> request.contains("Bearer t1\r\n"));
    }

    @Test
    void aFallenRevisionRevealsAnotherClusterWithoutAnId() {
        first.answers(AT_4, STREAM.replace("OK", "OK\r\nX-KV-Revision: 1") + progress(4), json("{'revision':'1'}"));

        assertThatThrownBy(() -> next(kv.watch(Keys.of("a"))))
                .isInstanceOf(CompactedException.class)
                .hasMessageContaining("from 4 to 1");
    }

    @Test
    void endsWhenAnotherClusterHasTakenOverAllEndpoints() {
        String foreign = problem(503, "wrong_cluster", "none");
        first.answers(
                response(200, "X-KV-Cluster-Id: 0a", "{'revision':'4'}"),
                foreign,
                STREAM.replace("OK", "OK\r\nX-KV-Cluster-Id: 0b") + change(5));
        second.answers(foreign);

        assertThatThrownBy(() -> next(kv.watch(Keys.of("a")))).isInstanceOf(CompactedException.class);
        assertThat(first.requests().get(2)).contains("X-KV-Cluster-Id: *");
    }

    private void assertMovesToSecond(Duration interval, String laterReadiness) {
        second.answers(STREAM + change(5));
        List<URI> nodes = List.of(URI.create(first.url()), URI.create(second.url()));
        List<UnavailableException> breaks = new ArrayList<>();
        EventStream.Listener listener = new EventStream.Listener() {
            @Override
            public void outage(String reasons) {
                throw new AssertionError(reasons);
            }

            @Override
            public void connected(long revision) {
                first.readiness(laterReadiness);
            }

            @Override
            public void broken(UnavailableException reason) {
                breaks.add(reason);
            }
        };
        try (RestClient rest = new RestClient(() -> new Http(null, PATIENCE), nodes, Terms.LIBRARY)) {
            new EventStream(rest, KeyCalls.WATCH, new WatchMonitor(rest, interval, client -> 9), listener)
                    .read(data -> false);
        }
        assertThat(breaks).hasSize(1);
        assertThat(breaks.get(0)).hasMessageContaining(first.url()).cause().hasMessageStartingWith("the node ");
        assertThat(second.requests()).hasSize(1);
    }
}
