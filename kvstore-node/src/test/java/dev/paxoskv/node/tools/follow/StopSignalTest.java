package dev.paxoskv.node.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Context;
import org.junit.jupiter.api.Test;

class StopSignalTest {
    @Test
    void aSignalCancelsTheWorkButNotTheRequestsOfTheAbort() {
        StopSignal signal = new StopSignal();
        assertThat(signal.interruptibly(() -> Context.current().isCancelled())).isFalse();

        assertThatThrownBy(() -> signal.interruptibly(() -> {
                    signal.raise();
                    assertThat(Context.current().isCancelled()).isTrue();
                    return "copied";
                }))
                .hasMessage("stopped by a signal");
        assertThat(Context.current().isCancelled()).isFalse();
    }
}
