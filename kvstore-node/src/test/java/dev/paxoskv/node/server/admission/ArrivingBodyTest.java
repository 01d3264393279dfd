package dev.paxoskv.node.server.admission;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.platform.scope.Scope;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ArrivingBodyTest {
    private final Scope call = new Scope();
    private final Ledger budget = new Ledger(() -> 500_000, () -> 500_000, () -> 0);
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final ClientConnection connection = ClientConnection.of(channel);
    private final MemoryLimits memory = new MemoryLimits(budget, Duration.ofMinutes(1), new UnreadAnswers());
    private final ArrivingBody body = new ArrivingBody(connection, ClientConnection.NO_STREAM, call, memory, 10, -1);

    @Test
    void aLargeBodyIsNotReadWithoutRoomAndLosesItWhenItsClientStops() {
        channel.freezeTime();
        Scope other = new Scope();
        budget.claim(connection, other).occupy(250_000);
        new ArrivingBody(connection, ClientConnection.NO_STREAM, call, memory, 1 << 20, 200_000)
                .add(5000, (_, _) -> {});
        assertThat(channel.config().isAutoRead()).isFalse();

        other.end();
        channel.runPendingTasks();
        assertThat(channel.config().isAutoRead()).isTrue();
        assertThat(budget.used()).isEqualTo(200_000);

        channel.advanceTimeBy(2, TimeUnit.SECONDS);
        channel.runPendingTasks();
        assertThat(budget.used()).as("what has arrived").isEqualTo(5000);
    }

    @Test
    void aBodyKeepsItsRoomWhileItsClientSendsFourKibInTwoSeconds() {
        channel.freezeTime();
        ArrivingBody slow = new ArrivingBody(connection, ClientConnection.NO_STREAM, call, memory, 1 << 20, 200_000);
        slow.add(5000, (_, _) -> {});
        List<Long> used = new ArrayList<>();
        for (int bytes : List.of(4096, 4096, 4095)) {
            slow.add(bytes, (_, _) -> {});
            channel.advanceTimeBy(2, TimeUnit.SECONDS);
            channel.runPendingTasks();
            used.add(budget.used());
        }
        assertThat(used).containsExactly(200_000L, 200_000L, 5000L + 4096 + 4096 + 4095);
    }

    @Test
    void theFirstFourKibOfABodyAreReadWithoutRoom() {
        Ledgers.occupy(budget, new Scope());
        ArrivingBody chunked = new ArrivingBody(connection, ClientConnection.NO_STREAM, call, memory, 1 << 20, -1);
        chunked.add(4096, (_, _) -> {});
        assertThat(channel.config().isAutoRead()).isTrue();
        chunked.add(1, (_, _) -> {});
        assertThat(channel.config().isAutoRead()).isFalse();
    }

    @Test
    void onlyALargeBodyWaitsBeforeItIsDecoded() {
        ArrivingBody large = new ArrivingBody(connection, ClientConnection.NO_STREAM, call, memory, 1 << 20, 4097);
        large.add(4096, (_, _) -> {});
        assertThat(large.needsTurn()).isFalse();
        large.add(1, (_, _) -> {});
        assertThat(large.needsTurn()).isTrue();
    }

    @Test
    void aBodyIsNotDecodedIfItsClientLeavesBeforeItsTurn() {
        List<Integer> decoded = new ArrayList<>();
        IntStream.range(0, 20).forEach(i -> {
            Scope request = call.child();
            new ArrivingBody(connection, ClientConnection.NO_STREAM, request, memory, 10, -1)
                    .awaitTurn(() -> decoded.add(i));
            if (i % 4 > 0) {
                request.end();
            }
        });
        IntStream.range(0, 4).forEach(_ -> channel.runPendingTasks());
        assertThat(decoded).containsExactly(0, 4, 8, 12, 16);
    }

    private boolean add(String part) {
        return body.add(
                part.length(), (bytes, at) -> System.arraycopy(part.getBytes(UTF_8), 0, bytes, at, part.length()));
    }

    @Test
    void joinsPartsAndCountsThemUntilTheyAreTaken() {
        List.of("abcdef", "", "g", "hi").forEach(this::add);
        assertThat(budget.used()).isEqualTo(9);
        assertThat(body.take()).asString(UTF_8).isEqualTo("abcdefghi");
        assertThat(budget.used()).isZero();
    }

    @Test
    void discardsALargeBodyButNotAnEndlessOne() {
        add("0123456789");
        assertThat(body.state()).isEqualTo(ArrivingBody.State.ACCEPTED);
        assertThat(add("a")).isTrue();
        assertThat(body.state()).isEqualTo(ArrivingBody.State.TOO_LARGE);
        assertThat(budget.used()).isZero();
        assertThat(body.add((int) ArrivingBody.LONGEST_DISCARDED, (_, _) -> {})).isFalse();
    }

    @Test
    void aBodyThatLostAPartStaysRejected() {
        Scope other = new Scope();
        Ledgers.exhaust(budget, other);
        add("a");
        other.end();
        add("b");
        assertThat(body.state()).isEqualTo(ArrivingBody.State.NO_MEMORY);
        assertThat(budget.used()).isZero();
    }
}
