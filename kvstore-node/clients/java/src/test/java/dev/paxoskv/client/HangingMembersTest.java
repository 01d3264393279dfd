package dev.paxoskv.client;

import static dev.paxoskv.client.ScriptedNode.SILENCE;
import static dev.paxoskv.client.ScriptedNode.json;
import static dev.paxoskv.client.ScriptedNode.problem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.error.UnknownOutcomeException;
import dev.paxoskv.client.internal.http.Http;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.http.Terms;
import dev.paxoskv.client.internal.lease.LeaseRenewal;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A scripted node without a response hangs. */
class HangingMembersTest extends TwoNodes {
    private static final String FAILOVER = "X-KV-Failover: true";
    private static final String SENT_BACK =
            problem(503, "not_serving", "none").replaceFirst("\r\n", "\r\n" + FAILOVER + "\r\n");

    private static final String COUNT = json("{'count':3}");

    private ClientBuilder hedging() {
        return builder().timeout(Duration.ofSeconds(10));
    }

    @Test
    void aSlowMemberCanStillWinAfterTheNextWasAsked() throws Exception {
        try (PaxosKvClient client = hedging().build()) {
            FutureTask<Long> count = new FutureTask<>(() -> client.count(Keys.prefix("a")));
            new Thread(count).start();
            second.nextRequest();
            first.answers(COUNT);

            assertThat(count.get()).isEqualTo(3);
        }
    }

    @Test
    void aMemberIsAskedAgainWhileAnotherHangsAndIsThenPreferred() {
        second.answers(problem(503, "no_leader", "none"), COUNT, json(""));
        try (PaxosKvClient client = hedging().build()) {
            assertThat(client.count(Keys.prefix("a"))).isEqualTo(3);
            assertThat(client.put("a", "1")).isEqualTo(7);
        }
        assertThat(first.requests()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {SILENCE, "HTTP/1.1 503 X\r\nContent-Length: 0\r\n\r\n"})
    void aWriteIsNotSentToAMemberThatHangsOrIsCutOff(String readiness) {
        first.readiness(readiness);
        second.answers(problem(429, "overloaded", "none"), json(""));
        try (PaxosKvClient client = hedging().build()) {
            assertThat(client.put("a", "1")).isEqualTo(7);
        }
        assertThat(first.requests()).isEmpty();
    }

    @Test
    void aWriteWaitsForALeaderIfNoMemberIsReady() {
        List.of(first, second).forEach(node -> node.readiness(problem(503, "", "")));
        first.answers(json(""));

        assertThat(kv.put("a", "1")).isEqualTo(7);
    }

    @Test
    void aWriteThatIsSentBackGoesToTheNextMemberAndWaitsThere() {
        first.answers(SENT_BACK);
        second.answers(json(""));

        assertThat(kv.put("a", "1")).isEqualTo(7);
        assertThat(first.requests()).singleElement().asString().contains(FAILOVER);
        assertThat(second.requests()).singleElement().asString().doesNotContain(FAILOVER);
    }

    @Test
    void aMemberThatHasSentAWriteBackIsTheLastResort() {
        List.of(first, second).forEach(node -> node.readiness(problem(503, "", "")));
        first.answers(SENT_BACK, json(""));
        second.answers(problem(503, "no_leader", "none"));

        assertThat(kv.put("a", "1")).isEqualTo(7);
        assertThat(first.requests()).map(request -> request.contains(FAILOVER)).containsExactly(true, false);
    }

    @Test
    void aRenewalPassesTwoMembersThatHang() throws Exception {
        CompletableFuture<Long> renewed = new CompletableFuture<>();
        try (ScriptedNode third = new ScriptedNode();
                RestClient rest = new RestClient(
                        () -> new Http(null, PATIENCE),
                        Stream.of(first, second, third)
                                .map(node -> URI.create(node.url()))
                                .toList(),
                        Terms.LIBRARY);
                LeaseRenewal renewal = LeaseRenewal.start(
                        rest,
                        "1f",
                        Duration.ofSeconds(30),
                        System.nanoTime() - TimeUnit.SECONDS.toNanos(10),
                        renewed::complete)) {
            third.answers(json("{'ttl':'30'}"));
            renewal.onExpiry(() -> renewed.complete(0L));

            assertThat(renewed.get()).isEqualTo(30);
        }
    }

    /** The other limits of this client are longer than that of the test. */
    @Test
    void theTimeoutOfACallBoundsEachKindOfCall() {
        List.of(first, second).forEach(node -> node.readiness(SILENCE));
        try (PaxosKvClient client =
                builder().callTimeout(Duration.ofMillis(100)).build()) {
            assertThatThrownBy(() -> client.get("a")).isInstanceOf(UnavailableException.class);
            assertThatThrownBy(() -> client.put("a", "1")).isInstanceOf(UnavailableException.class);
            assertThatThrownBy(() -> client.watch(Keys.of("a"))).isInstanceOf(UnavailableException.class);
            assertThatThrownBy(() -> client.tryLock("a", Duration.ZERO)).isInstanceOf(UnavailableException.class);
        }
        assertThat(first.requests()).noneMatch(request -> request.startsWith("PUT"));
    }

    @Test
    void aWriteThatTimesOutHasAnUnknownOutcomeAndACause() {
        try (PaxosKvClient client = PaxosKvClient.builder(first.url())
                .timeout(PATIENCE)
                .callTimeout(Duration.ofSeconds(1))
                .build()) {
            assertThatThrownBy(() -> client.put("a", "1"))
                    .isInstanceOf(UnknownOutcomeException.class)
                    .hasCauseInstanceOf(SocketTimeoutException.class);
        }
    }
}
