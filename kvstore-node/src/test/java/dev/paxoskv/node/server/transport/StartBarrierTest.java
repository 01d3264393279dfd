package dev.paxoskv.node.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.model.MemberId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class StartBarrierTest {
    private static final MemberId FIRST = new MemberId(1);
    private static final MemberId SECOND = new MemberId(2);

    private final StartBarrier barrier = new StartBarrier(List.of(FIRST, SECOND));

    @Test
    void opensWhenEachPeerWasTriedOnce() {
        barrier.tried(FIRST);
        barrier.tried(FIRST);
        barrier.inquires(FIRST, new CompletableFuture<>());
        assertThat(barrier.opened()).isNotDone();
        barrier.tried(SECOND);
        assertThat(barrier.opened()).isCompleted();
        assertThat(new StartBarrier(List.of()).opened()).isCompleted();
    }

    @Test
    void skipsASilentPeerButNoInquiry() {
        CompletableFuture<Void> inquiry = new CompletableFuture<>();
        barrier.inquires(FIRST, inquiry);
        barrier.tried(FIRST);
        barrier.skipSilentPeers();
        assertThat(barrier.opened()).isNotDone();
        inquiry.cancel(false);
        assertThat(barrier.opened()).isCompleted();
    }
}
