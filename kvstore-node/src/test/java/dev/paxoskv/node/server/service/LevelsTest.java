package dev.paxoskv.node.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LevelsTest {
    private static final Reply DONE = new Reply.PutReply(2, null);
    private static final Reply TOO_EARLY = new Reply.Failure(ErrorCode.LARGE_REQUESTS_UNAVAILABLE, 1);

    private final List<CompletableFuture<?>> counted = new ArrayList<>();
    private final CompletableFuture<Boolean> raised = new CompletableFuture<>();
    private final Levels levels = new Levels(() -> raised);

    @Test
    void repeatsOnlyAWriteThatLackedItsLevel() {
        Reply denied = new Reply.Failure(ErrorCode.PERMISSION_DENIED, 1);
        assertThat(write(DONE)).isCompletedWithValue(DONE);
        assertThat(write(denied)).isCompletedWithValue(denied);

        CompletableFuture<Reply> early = write(new Reply.Failure(ErrorCode.AUTH_UNAVAILABLE, 1), DONE);
        assertThat(early).isNotDone();
        raised.complete(true);

        assertThat(early.join()).isEqualTo(DONE);
    }

    @Test
    void writesWaitWithTheirMemoryAndKeepTheirErrorIfTheLevelCannotRise() {
        List<CompletableFuture<Reply>> waiting =
                Stream.generate(() -> write(TOO_EARLY, TOO_EARLY)).limit(100).toList();
        assertThat(counted).hasSize(100).noneMatch(CompletableFuture::isDone);

        raised.completeExceptionally(new IllegalStateException());

        assertThat(waiting).allMatch(each -> each.join().equals(TOO_EARLY));
        assertThat(write(TOO_EARLY, DONE).join()).isEqualTo(DONE);
    }

    private CompletableFuture<Reply> write(Reply... replies) {
        Iterator<Reply> next = List.of(replies).iterator();
        return levels.write(() -> CompletableFuture.completedFuture(next.next()), counted::add);
    }
}
