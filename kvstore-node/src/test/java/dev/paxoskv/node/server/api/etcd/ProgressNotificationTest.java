package dev.paxoskv.node.server.api.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.port.EtcdServer;
import dev.paxoskv.node.server.watch.ProgressRule;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
class ProgressNotificationTest {
    @ParameterizedTest
    @CsvSource({"PT0.5S, 0", "PT0S, 10"})
    void aQuietWatcherLearnsTheRevisionBeforeItsHistoryEnds(Duration retention, long maxRevisions) throws Exception {
        try (LocalEtcd etcd = new LocalEtcd(0)) {
            etcd.store.watches().notifyBy(ProgressRule.of(Duration.ZERO, retention, maxRevisions));
            EtcdServer server = etcd.server();
            try (EtcdConnection connection = new EtcdConnection(server.start("127.0.0.1", 0))) {
                var watch = ClientCalls.blockingBidiStreamingCall(
                        connection.channel(), WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
                watch.write(WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder().setProgressNotify(true))
                        .build());
                assertThat(watch.read().getCreated()).isTrue();
                etcd.store.write(Put.of("other".getBytes(UTF_8), new byte[0])).join();

                WatchResponse progress;
                do {
                    progress = watch.read();
                    assertThat(progress.getEventsList()).isEmpty();
                } while (progress.getHeader().getRevision() < 2);
                watch.cancel("done", null);
            } finally {
                server.stop(Duration.ofSeconds(5));
            }
        }
    }
}
