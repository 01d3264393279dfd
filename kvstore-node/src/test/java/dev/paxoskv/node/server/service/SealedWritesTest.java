package dev.paxoskv.node.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SealedWritesTest {
    private static final Reply REJECTED = new Reply.Failure(ErrorCode.SEALED, 1);
    private static final Reply DONE = new Reply.PutReply(2, null);

    private boolean sealed = true;
    private long nanos;
    private int executed;
    private final Queue<Runnable> ticks = new ArrayDeque<>();
    private final SealedWrites writes = new SealedWrites(() -> sealed, 100, () -> nanos, ticks::add);

    private CompletableFuture<Reply> write(RequestContext request) {
        return writes.write(request, Operation.Put.of(new byte[1], new byte[1]), () -> {
            executed += sealed ? 0 : 1;
            return CompletableFuture.completedFuture(sealed ? REJECTED : DONE);
        });
    }

    @Test
    void executesOnlyTheWritesWhoseClientsStillWait() {
        var early = write(new RequestContext());
        nanos = 1;
        var patient = write(new RequestContext());
        RequestContext leaving = new RequestContext();
        var _ = write(leaving);
        nanos = 100;
        ticks.remove().run();
        assertThat(early).isCompletedWithValue(REJECTED);
        assertThat(patient).isNotDone();

        leaving.cancel();
        sealed = false;
        ticks.remove().run();
        assertThat(patient).isCompletedWithValue(DONE);
        assertThat(executed).isOne();
        assertThat(ticks).isEmpty();
    }

    @Test
    void rejectsWritesBeyondTheLimit() {
        for (int i = 0; i < SealedWrites.MAX_WAITING; i++) {
            assertThat(write(new RequestContext())).isNotDone();
        }
        assertThat(write(new RequestContext())).isCompletedWithValue(REJECTED);
    }
}
