package dev.paxoskv.node.server.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.service.metrics.RequestMetrics.Outcome;
import io.grpc.Status;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class EtcdErrorsTest {

    /** For example, a client stops waiting for a lock. This cancels the future of its request. */
    @Test
    void canceledRequestIsNotAnInternalError() {
        Throwable left = new CompletionException(new CancellationException());

        assertThat(EtcdErrors.statusOf(left).getCode()).isEqualTo(Status.Code.CANCELLED);
        assertThat(EtcdErrors.outcomeOf(left)).isEqualTo(Outcome.CANCELED);
    }
}
