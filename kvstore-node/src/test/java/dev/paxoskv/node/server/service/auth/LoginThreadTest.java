package dev.paxoskv.node.server.service.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class LoginThreadTest {
    private final LoginThread thread = new LoginThread("test");
    private final CompletableFuture<String> resume = new CompletableFuture<>();
    private final AtomicInteger checks = new AtomicInteger();

    @BeforeEach
    void holdTheThread() {
        CompletableFuture<String> started = new CompletableFuture<>();
        var held = thread.run(Applicant.NODE, "", () -> {
            started.complete("");
            return resume.join();
        });
        started.join();
        held.cancel(false);
    }

    @AfterEach
    void close() {
        thread.close();
        resume.complete("");
    }

    /** Completes with the number of checks before its own. */
    private CompletableFuture<Integer> login(String host, String user, String connection, String password) {
        return thread.run(
                new Applicant(host, connection, _ -> {}), user, password, user + password, checks::getAndIncrement);
    }

    @ParameterizedTest
    @CsvSource({"other,u#,c#", "h#,other,c#", "host,other,c#", "other,user,c#", "host,user,other"})
    void aFloodNeitherLocksOutNorDelaysAnotherClient(String host, String user, String connection) {
        var flood = IntStream.range(0, LoginThread.PLACES + 10)
                .mapToObj(Integer::toString)
                .map(i -> login(host.replace("#", i), user.replace("#", i), connection.replace("#", i), i))
                .toList();
        var honest = login("host", "user", "connection", "right");
        assertThat(flood.stream().filter(CompletableFuture::isDone)).hasSize(11);
        assertThat(flood.getLast().exceptionNow()).hasMessageContaining("limit logins");

        resume.complete("");
        assertThat(honest.join()).isLessThan(6);
    }

    @Test
    void longPasswordsTakeMoreRoomUntilTheirClientsGiveUp() {
        String huge = "x".repeat(LoginThread.PLACES / 2 * LoginThread.CHARS_OF_PLACE);
        var first = login("h", "a", "c", huge);
        assertThat(login("h", "b", "c", huge)).isCompletedExceptionally();
        first.cancel(false);
        var next = login("h", "b", "c", huge);
        var gone = thread.run(new Applicant("", "", result -> result.cancel(false)), "", checks::getAndIncrement);

        resume.complete("");
        assertThat(next.join()).isZero();
        assertThat(gone).isCancelled();
        assertThat(login("h", "a", "c", "").join()).isOne();
    }

    @Test
    void equalLoginsShareOneCheckThatOutlivesTheFirstClient() {
        var first = login("h", "a", "c", "p");
        var others = Stream.generate(() -> login("h", "a", "c", "p")).limit(100).toList();
        first.cancel(false);

        resume.complete("");
        assertThat(others).allMatch(each -> each.join() == 0);
    }

    @Test
    void closingEndsTheWaits() {
        var waiting = login("h", "a", "c", "p");
        close();
        assertThatThrownBy(waiting::join).hasMessageContaining("stopping");
    }
}
