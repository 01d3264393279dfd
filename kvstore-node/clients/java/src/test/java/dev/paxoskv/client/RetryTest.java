package dev.paxoskv.client;

import static dev.paxoskv.client.ScriptedNode.CLOSE;
import static dev.paxoskv.client.ScriptedNode.SILENCE;
import static dev.paxoskv.client.ScriptedNode.json;
import static dev.paxoskv.client.ScriptedNode.problem;
import static dev.paxoskv.client.ScriptedNode.response;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.error.UnknownOutcomeException;
import dev.paxoskv.client.internal.tls.TlsContexts;
import dev.paxoskv.client.model.SearchPage;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class RetryTest extends TwoNodes {
    static List<String> uncertain() {
        return List.of(
                CLOSE,
                "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n{" + CLOSE,
                problem(504, "unknown_outcome", "unknown"),
                problem(500, "internal", "unknown"),
                response(200, "Server: proxy", "{}"),
                response(200, "Server: proxy", "{'status':'ok','build':{'revision':'1'}}"),
                response(200, "Server: proxy", "<html>"),
                response(204, "Server: proxy", ""),
                response(502, "Server: proxy", "<html>"),
                response(503, "Server: proxy", ""),
                response(504, "Server: proxy", ""));
    }

    @ParameterizedTest
    @MethodSource("uncertain")
    void aWriteThatMayBeExecutedIsNotRepeated(String response) {
        first.answers(response);
        second.answers(json(""));

        assertThatThrownBy(() -> kv.put("a", "1", new WriteOptions().ifAbsent()))
                .isInstanceOf(UnknownOutcomeException.class);

        assertThat(kv.put("b", "2")).isEqualTo(7);
        assertThat(first.requests()).hasSize(1);
        assertThat(second.requests()).singleElement().asString().startsWith("PUT /api/v1/kv/b ");
    }

    @ParameterizedTest
    @MethodSource("uncertain")
    void aReadIsRepeated(String response) {
        first.answers(response);
        second.answers(json("{'succeeded':true,'of_a_later_release':1}"));

        assertThat(kv.txn().then(Op.get(Keys.of("a"))).commit().succeeded()).isTrue();
    }

    @Test
    void aTransactionThatWritesInEitherBranchIsAWrite() {
        first.answers(CLOSE);

        assertThatThrownBy(kv.txn().then(Op.get(Keys.of("a"))).otherwise(Op.put("a", "1"))::commit)
                .isInstanceOf(UnknownOutcomeException.class);
    }

    @Test
    void aWriteThatWasNotExecutedIsRepeated() throws IOException {
        first.close();
        second.answers(problem(503, "no_leader", "none"), problem(429, "overloaded", "none"), json(""));

        assertThat(kv.put("a", "1")).isEqualTo(7);
        assertThat(second.requests()).hasSize(3);
    }

    @Test
    void aWriteAvoidsAConnectionThatTheNodeHasClosed() throws IOException {
        first.answers(json(""), json(""));
        kv.put("a", "1");
        first.endConnections();

        assertThat(kv.put("a", "2")).isEqualTo(7);
        assertThat(first.connections()).isEqualTo(2);
    }

    @Test
    void retriesEndAndNameEachEndpoint() throws IOException {
        first.close();
        second.close();
        try (PaxosKvClient brief = builder().retryFor(Duration.ofMillis(100)).build()) {
            assertThatThrownBy(() -> brief.put("a", "1"))
                    .isInstanceOf(UnavailableException.class)
                    .hasCauseInstanceOf(ConnectException.class)
                    .hasMessageContainingAll(first.url(), second.url());
        }
    }

    @Test
    void aRepeatedChangeRemembersItsLostAttempt() {
        first.answers(CLOSE);
        second.answers(problem(503, "no_leader", "none"));
        try (PaxosKvClient once = builder().retryFor(Duration.ZERO).build()) {
            assertThatThrownBy(() -> once.leases().revoke("1")).isInstanceOf(UnknownOutcomeException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"'reverted':2", "'left':[{'key':'a'},{'key':'ab'}]"})
    void aRevertThatStopsHalfwayDoesNotClaimToHaveChangedNothing(String part) throws IOException {
        first.answers(
                json("{'from_revision':'3','revision':'6'}"),
                json("{" + part + ",'cursor':'c'}"),
                problem(503, "no_leader", "none"));
        second.close();
        try (PaxosKvClient once = builder().retryFor(Duration.ZERO).build()) {
            Diff diff = once.diff(Keys.prefix("a"), DiffOptions.since(Instant.EPOCH));

            assertThatThrownBy(diff::revert)
                    .isInstanceOf(UnknownOutcomeException.class)
                    .hasMessageContaining("after 2 keys");
        }
        assertThat(first.requests().get(1)).contains("/revert?prefix=a&plan_revision=6&to=3 ");
    }

    @Test
    void onlyANodeCanSayThatAKeyIsMissing() {
        first.answers(problem(404, "key_not_found", "none"), response(404, "Server: proxy", ""), json("<html>"));

        assertThat(kv.get("a")).isEmpty();
        assertThatThrownBy(() -> kv.get("a")).hasMessageContaining("does not serve the REST API");
        assertThatThrownBy(() -> kv.get("a")).hasMessageContaining("did not respond like a PaxosKV node");
    }

    @Test
    void onlyANodeCanConfirmAChange() {
        first.answers(response(200, "Server: proxy", "{}"));
        second.answers(response(200, "Server: proxy", "{'later':[{}],'auth_revision':'2'}"));

        assertThatThrownBy(kv.auth()::enable).isInstanceOf(UnknownOutcomeException.class);
        kv.auth().enable();
        assertThat(second.requests()).hasSize(1);
    }

    @Test
    void anExpiredTokenIsReplacedOnce() {
        String expired = problem(401, "invalid_token", "none");
        first.answers(expired, json(""), expired, expired);
        AtomicInteger tokens = new AtomicInteger();
        try (PaxosKvClient user =
                builder().token(() -> "t" + tokens.incrementAndGet() + "\n").build()) {
            user.put("a", "1");
            assertThatThrownBy(() -> user.put("a", "2")).hasMessageContaining("401");
        }
        assertThat(first.requests().get(1)).contains("Authorization: Bearer t2\r\n");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anInterruptOrClosingEndsAWrite(boolean interrupts) throws InterruptedException {
        first.answers(SILENCE);
        FutureTask<Long> put = new FutureTask<>(() -> kv.put("a", "1"));
        Thread thread = new Thread(put);
        thread.start();
        first.nextRequest();

        if (interrupts) {
            thread.interrupt();
        } else {
            kv.close();
        }

        assertThatThrownBy(put::get).hasCauseInstanceOf(UnknownOutcomeException.class);
        assertThat(second.connections()).isZero();
    }

    @Test
    void pagesAreReadOnDemandAndMayBeEmpty() {
        first.answers(
                json("{'items':[{'key':'a'}],'cursor':'1'}"), json("{'cursor':'2'}"), json("{'items':[{'key':'b'}]}"));

        Pages<SearchPage.Match> found = kv.search("x", new SearchOptions());

        assertThat(first.requests()).hasSize(1);
        assertThat(found.stream().map(match -> match.key().text()).toList()).containsExactly("a", "b");
        assertThat(first.requests().get(2)).contains("/search?q=x&cursor=2 ");
    }

    @Test
    void invalidArgumentsSendNothing() {
        List<Runnable> mistakes = List.of(
                () -> kv.delete(""),
                () -> kv.deleteAll(Keys.range("b", "")),
                () -> kv.watch(Keys.range("a", "b")),
                () -> kv.auth().deleteUser(""),
                () -> kv.auth().revokeRole("ann", ".."),
                () -> kv.lockOwner("."),
                () -> kv.leases().find("."),
                () -> kv.delete("a" + Character.MIN_HIGH_SURROGATE),
                () -> kv.put("a", Character.MIN_LOW_SURROGATE + "b"),
                () -> kv.leases().hold(Duration.ZERO),
                () -> builder().timeout(Duration.ZERO),
                () -> builder().sslContext(TlsContexts.of(null, null)).build(),
                () -> PaxosKvClient.builder("localhost:1")
                        .caCertificates(Path.of("missing.pem"))
                        .build(),
                () -> PaxosKvClient.builder().build());

        mistakes.forEach(mistake -> assertThatThrownBy(mistake::run).isInstanceOf(IllegalArgumentException.class));
        assertThat(first.connections()).isZero();
    }

    @Test
    void aPairOfSurrogatesIsOneCharacter() {
        first.answers(json(""));
        kv.put(Character.toString(0x1F600), "");

        assertThat(first.requests().get(0)).startsWith("PUT /api/v1/kv/%F0%9F%98%80 ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/a", "a//b", ".", "a/..", "../auth/users/ann", "a\0b"})
    void aKeyThatAProxyWouldChangeIsNotInThePath(String key) {
        first.answers(json(""));
        kv.put(key, "", new WriteOptions().lease("1"));

        assertThat(first.requests().get(0)).containsPattern("^PUT /api/v1/kv[?]key_base64=[\\w-]+&lease=1 ");
    }
}
