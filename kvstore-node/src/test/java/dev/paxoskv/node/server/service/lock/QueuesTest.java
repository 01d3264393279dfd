package dev.paxoskv.node.server.service.lock;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.RevokeLease;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class QueuesTest {
    private static final byte[] NAME = "lock".getBytes(UTF_8);

    private final LocalKeyValueService store = new LocalKeyValueService();

    private Claim join(Queues queues, long lease) {
        store.write(new GrantLease(lease, 60)).join();
        return queues.join(NAME, lease, new byte[0]).join();
    }

    @Test
    void aContenderKeepsItsPlaceWhenItsReadIsRejected() throws Exception {
        AtomicInteger reads = new AtomicInteger();
        Executor busyAtFirst = read -> {
            if (reads.getAndIncrement() == 0) {
                throw new RejectedExecutionException();
            }
            read.run();
        };
        Queues queues = new Queues(store, store.watches(), busyAtFirst);
        Claim owner = join(queues, 1);
        Claim second = join(queues, 2);
        CompletableFuture<Long> turn = queues.awaitTurn(second);
        queues.leave(owner).join();
        assertThat(turn.get(60, TimeUnit.SECONDS)).isGreaterThan(second.createRevision());
    }

    private Queues node() {
        return new Queues(store, store.watches(), Runnable::run);
    }

    @Test
    void aWaitingContenderCountsAsOneClientAndNoticesItsOwnDeletion() {
        Queues queues = node();
        join(queues, 1);
        CompletableFuture<Long> turn = queues.awaitTurn(join(queues, 2));
        while (store.watches().watchers() < 2) {
            Await.nextCheck();
        }
        assertThat(store.watches().clients()).isEqualTo(1);

        store.write(new RevokeLease(2)).join();
        assertThatThrownBy(turn::join).hasRootCauseInstanceOf(LostPlaceException.class);
    }

    private boolean exists(Claim claim) {
        return store.read(Consistency.STALE).join().get(claim.key()) != null;
    }

    @Test
    void aCanceledCallKeepsThePlaceOfItsRepetitionAtAnotherNode() {
        Queues paused = node();
        Queues other = node();
        Claim owner = join(other, 1);
        Claim canceled = join(paused, 2);
        Claim repeated = join(other, 2);
        assertThat(repeated.createRevision()).isEqualTo(canceled.createRevision());
        other.leave(owner).join();
        other.awaitTurn(repeated).join();

        paused.leave(canceled).join();
        assertThat(exists(repeated)).isTrue();
        assertThat(join(other, 3).isFirst()).isFalse();
    }

    @Test
    void aCanceledCallKeepsALockThatItsRepetitionFoundFree() {
        Queues paused = node();
        Claim canceled = join(paused, 1);
        assertThat(join(node(), 1).isFirst()).isTrue();
        paused.leave(canceled).join();
        assertThat(exists(canceled)).isTrue();
    }

    @Test
    void aCanceledRepetitionKeepsALockThatTheFirstCallHasWon() {
        Queues queues = node();
        Queues paused = node();
        Claim owner = join(queues, 1);
        Claim first = join(queues, 2);
        Claim canceled = join(paused, 2);
        queues.leave(owner).join();
        queues.awaitTurn(first).join();
        paused.leave(canceled).join();
        assertThat(exists(first)).isTrue();
    }

    @Test
    void theLastCallOfAWaitingLeaseLeavesTheQueue() {
        Queues queues = node();
        join(queues, 1);
        Claim first = join(queues, 2);
        Claim last = join(queues, 2);
        queues.leave(first).join();
        assertThat(exists(last)).isTrue();
        queues.leave(last).join();
        assertThat(exists(last)).isFalse();
    }
}
