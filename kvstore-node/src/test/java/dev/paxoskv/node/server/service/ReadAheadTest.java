package dev.paxoskv.node.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests when an answer that reads ahead reserves memory, and how far it reads. */
class ReadAheadTest {
    private final List<CompletableFuture<Optional<String>>> reads = new ArrayList<>();
    private final List<Runnable> reservations = new ArrayList<>();
    private boolean hasRoom = true;
    private final ReadAhead<String> parts = new ReadAhead<>(
            retry -> {
                reservations.add(retry);
                return hasRoom;
            },
            () -> {
                reads.add(new CompletableFuture<>());
                return reads.getLast();
            });

    private void finishRead(String part) {
        reads.getLast().complete(Optional.of(part));
    }

    @Test
    void readsOnePartAheadAndNothingAfterTheEnd() {
        var first = parts.next();
        assertThat(reads).hasSize(1);
        finishRead("a");
        finishRead("b");

        assertThat(first).isCompletedWithValue(Optional.of("a"));
        assertThat(reads).hasSize(2);
        assertThat(reservations).hasSize(1);

        assertThat(parts.next()).isCompletedWithValue(Optional.of("b"));
        reads.getLast().complete(Optional.empty());
        assertThat(parts.next()).isCompletedWithValue(Optional.empty());
        assertThat(reads).hasSize(3);
    }

    @Test
    void readsNothingWithoutRoom() {
        hasRoom = false;

        assertThat(parts.next()).isNotDone();
        assertThat(reads).isEmpty();
    }

    @Test
    void aPartThatIsReadWaitsForRoom() {
        var _ = parts.next();
        finishRead("a");
        finishRead("b");
        hasRoom = false;

        var second = parts.next();
        reservations.getLast().run();
        assertThat(second).isNotDone();
        assertThat(reads).hasSize(2);

        hasRoom = true;
        reservations.getLast().run();
        assertThat(second).isCompletedWithValue(Optional.of("b"));
    }

    @Test
    void aFailedReadFailsItsOwnPart() {
        var first = parts.next();
        finishRead("a");
        reads.getLast().completeExceptionally(new IllegalStateException());

        assertThat(first).isCompletedWithValue(Optional.of("a"));
        assertThat(parts.next()).isCompletedExceptionally();
        assertThat(reads).hasSize(2);
    }
}
