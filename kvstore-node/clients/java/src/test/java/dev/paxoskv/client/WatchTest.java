package dev.paxoskv.client;

import static dev.paxoskv.client.ScriptedNode.CLOSE;
import static dev.paxoskv.client.ScriptedNode.STREAM;
import static dev.paxoskv.client.ScriptedNode.change;
import static dev.paxoskv.client.ScriptedNode.json;
import static dev.paxoskv.client.ScriptedNode.problem;
import static dev.paxoskv.client.ScriptedNode.progress;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.client.error.CompactedException;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.EventStream;
import dev.paxoskv.client.internal.http.Http;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.http.Terms;
import dev.paxoskv.client.internal.http.WatchMonitor;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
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
        first.readiness(readiness);

        assertMovesToSecond(Duration.ofMillis(10));
    }

    @Test
    void leavesAMemberThatStaysBehindTheCluster() {
        first.answers(STREAM + progress(4).repeat(3));

        assertMovesToSecond(PATIENCE);
    }

    private void assertMovesToSecond(Duration interval) {
        second.answers(problem(503, "not_serving", "none"));
        List<URI> nodes = List.of(URI.create(first.url()), URI.create(second.url()));
        try (RestClient rest = new RestClient(() -> new Http(null, PATIENCE), nodes, Terms.LIBRARY)) {
            EventStream events = new EventStream(rest, Call.get("/api/v1/watch"), reasons -> {
                throw new IllegalStateException(reasons);
            });
            events.setMonitor(new WatchMonitor(rest, interval, client -> 9));

            assertThatThrownBy(() -> events.read(data -> true)).hasMessageContaining(first.url() + ": the node ");
            assertThat(second.requests()).hasSize(1);
        }
    }
}
