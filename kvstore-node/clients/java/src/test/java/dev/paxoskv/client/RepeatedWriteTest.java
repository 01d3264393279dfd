package dev.paxoskv.client;

import static dev.paxoskv.client.ScriptedNode.CLOSE;
import static dev.paxoskv.client.ScriptedNode.SILENCE;
import static dev.paxoskv.client.ScriptedNode.json;
import static dev.paxoskv.client.ScriptedNode.problem;
import static dev.paxoskv.client.ScriptedNode.response;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.client.error.ConditionFailedException;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.error.UnknownOutcomeException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class RepeatedWriteTest extends TwoNodes {
    private static final Pattern NUMBER = Pattern.compile("(?s)once=true .*X-KV-Once: (\\S+)");
    private static final String OPEN = "POST /api/v1/sessions";
    private static final String A = json("{'id':'a','ttl':'6000'}");
    private static final String B = json("{'id':'b','ttl':'6000'}");
    private static final String DONE = json("{}");
    private static final String ENDED = problem(410, "session_ended", "unknown");
    private static final String DENIED = problem(403, "permission_denied", "none");

    private PaxosKvClient once = ofFirst().build();

    private ClientBuilder ofFirst() {
        return PaxosKvClient.builder(first.url())
                .timeout(PATIENCE)
                .retryFor(PATIENCE)
                .exactlyOnce();
    }

    /** Returns session, sequence number and mark of each write. */
    private static List<String> numbers(ScriptedNode node) {
        return node.requests().stream()
                .flatMap(request -> NUMBER.matcher(request).results())
                .map(found -> found.group(1))
                .toList();
    }

    private long put() {
        return once.put("k", "v");
    }

    @AfterEach
    void closeSession() {
        List.of(first, second).forEach(node -> node.always("DELETE", DONE));
        once.close();
    }

    static List<String> losses() {
        return List.of(
                CLOSE,
                DONE.replace("{}", "{") + CLOSE,
                problem(504, "unknown_outcome", "unknown"),
                response(500, "Server: proxy", ""),
                response(200, "Server: proxy", "<html>"));
    }

    @ParameterizedTest
    @MethodSource("losses")
    void repeatsAWriteWithItsNumberAtAnotherMember(String loss) {
        once = builder().exactlyOnce().build();
        first.answers(A, loss);
        second.answers(DONE);

        assertThat(put()).isEqualTo(7);
        assertThat(numbers(first)).containsExactly("a/1/1").isEqualTo(numbers(second));
    }

    @Test
    void numbersOnlyWritesOfKeysAndClosesItsSession() {
        first.answers(DONE, DONE, A, DONE, DONE, DONE, DONE, DONE);
        once.txn().then(Op.get(Keys.of("k"))).commit();
        once.auth().enable();
        put();
        once.delete("a//b");
        once.deleteAll(Keys.prefix("k"));
        once.txn().then(Op.put("k", "v")).commit();
        once.close();
        once.close();

        assertThat(first.requests().get(2)).startsWith(OPEN).contains("1800");
        assertThat(numbers(first)).containsExactly("a/1/1", "a/2/2", "a/3/3", "a/4/4");
        assertThat(first.requests()).hasSize(8).last().asString().startsWith("DELETE /api/v1/leases/a ");
    }

    @Test
    void aClientWithoutTheOptionHasNoSession() {
        first.answers(DONE);
        kv.put("k", "v");
        kv.close();

        assertThat(first.requests()).singleElement().asString().doesNotContainIgnoringCase("once");
    }

    @Test
    void aWriteInDoubtNeverMovesToAnotherSession() {
        first.answers(A, CLOSE, ENDED, ENDED, B, DONE);

        assertThatThrownBy(this::put)
                .isInstanceOfSatisfying(
                        UnknownOutcomeException.class, e -> assertThat(e.code()).isEqualTo("session_ended"));
        assertThat(put()).isEqualTo(7);
        assertThat(numbers(first)).containsExactly("a/1/1", "a/1/1", "a/2/2", "b/1/1");
    }

    @Test
    void aRejectedWriteTriesThreeSessions() {
        first.answers(A, problem(503, "no_leader", "none"), ENDED, B, ENDED, A, ENDED, B, DONE);

        assertThatThrownBy(this::put).isInstanceOf(UnavailableException.class);
        assertThat(numbers(first)).hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("ci")
    void anOpenAttemptOutweighsTheRefusalsOfOtherMembers(boolean succeeds) throws Exception {
        try (ScriptedNode third = new ScriptedNode()) {
            once = PaxosKvClient.builder(first.url(), second.url(), third.url())
                    .timeout(Duration.ofSeconds(8))
                    .exactlyOnce()
                    .build();
            first.always(OPEN, A);
            List.of(second, third).forEach(node -> node.always(OPEN, SILENCE));
            second.always("PUT", ENDED);
            third.answers(ENDED);
            FutureTask<Long> write = new FutureTask<>(this::put);
            new Thread(write).start();
            third.nextRequest();

            first.answers(succeeds ? DONE : CLOSE, ENDED, ENDED);

            if (succeeds) {
                assertThat(write.get()).isEqualTo(7);
            } else {
                assertThatThrownBy(write::get).hasCauseInstanceOf(UnknownOutcomeException.class);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 20_000})
    @Tag("ci")
    void aMemberWhoseResponseIsLostSilentlyIsAskedAgain(int bytes) throws Exception {
        once = builder().callTimeout(Duration.ofSeconds(6)).exactlyOnce().build();
        first.answers(A, SILENCE, DONE);
        second.close();

        assertThat(once.put("k", "v".repeat(bytes))).isEqualTo(7);
    }

    @Test
    void onlyAStoredErrorSettlesALostResponse() {
        String stored =
                problem(412, "precondition_failed", "none").replace(" X\r\n", " X\r\nX-KV-Result: repeated\r\n");
        first.answers(A, CLOSE, stored, CLOSE, DENIED, DENIED);

        assertThatThrownBy(this::put).isInstanceOf(ConditionFailedException.class);
        assertThatThrownBy(this::put)
                .isInstanceOf(UnknownOutcomeException.class)
                .hasMessageContaining("403");
        assertThatThrownBy(this::put).isExactlyInstanceOf(PaxosKvException.class);
    }

    @Test
    void onlyAWriteInDoubtWaitsForANewToken() {
        String expired = problem(401, "invalid_token", "none");
        first.answers(A, CLOSE, expired, expired, DONE, expired, expired, DONE);

        assertThat(put()).isEqualTo(7);
        assertThatThrownBy(this::put).isExactlyInstanceOf(PaxosKvException.class);
    }

    @Test
    void theMarkStaysAtTheOldestWriteUntilItsCallEnds() throws Exception {
        first.answers(A, SILENCE);
        FutureTask<Long> older = new FutureTask<>(this::put);
        Thread thread = new Thread(older);
        thread.start();
        first.nextRequest();
        first.nextRequest();
        FutureTask<Long> newer = new FutureTask<>(this::put);
        new Thread(newer).start();
        assertThat(first.nextRequest()).contains("a/2/1");

        thread.interrupt();
        assertThatThrownBy(older::get).hasCauseInstanceOf(UnknownOutcomeException.class);
        first.answers(problem(429, "session_full", "none"), DONE);

        assertThat(newer.get()).isEqualTo(7);
        assertThat(numbers(first)).containsExactly("a/2/2");
    }

    @Test
    void aWriteRenewsAnOldSessionAndReplacesAnExpiredOne() {
        first.answers(A.replace("6000", "0000"), DONE, DONE, DONE, problem(404, "lease_not_found", "none"), B, DONE);
        put();
        put();
        put();

        assertThat(first.requests().get(2)).startsWith("POST /api/v1/leases/a/keepalive");
        assertThat(numbers(first)).containsExactly("a/1/1", "a/2/2", "b/1/1");
    }

    @Test
    void withoutASessionNothingIsWritten() {
        once = ofFirst().retryFor(Duration.ZERO).build();
        first.answers(CLOSE, problem(503, "sessions_unavailable", "none"));

        assertThatThrownBy(this::put).isInstanceOf(UnavailableException.class);
        assertThatThrownBy(() -> once.delete("k"))
                .isInstanceOf(UnavailableException.class)
                .hasMessageContaining("sessions_unavailable");
        assertThat(first.requests()).hasSize(2).allMatch(request -> request.startsWith(OPEN));
    }
}
