package dev.paxoskv.node.server.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.PutResponse;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.GrpcClient;
import dev.paxoskv.node.server.replica.ReplicaOptions;
import dev.paxoskv.node.server.runtime.FairnessMetrics;
import dev.paxoskv.node.server.service.Turns;
import io.micrometer.core.instrument.Gauge;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two clients of a real port. The store answers only when all their writes have arrived, so no speed decides the order. */
@Tag("ci")
@Timeout(300)
class FairShareTest {
    private static final int FLOOD = 200;
    private static final int QUIET = 5;

    @Test
    void aQuietClientDoesNotWaitBehindAFlood() throws Exception {
        try (LocalEtcd etcd = new LocalEtcd(store -> new Turns(store, ReplicaOptions.defaults(), () -> 0, _ -> {}));
                EtcdConnection flooding = new EtcdConnection(etcd.port);
                EtcdConnection quiet = new EtcdConnection(etcd.port)) {
            new FairnessMetrics(etcd.meters).follow(etcd.turns);
            etcd.store.holdAnswers();
            List<Future<PutResponse>> flood = write(etcd, flooding, FLOOD);
            List<Future<PutResponse>> few = write(etcd, quiet, QUIET);
            assertThat(waiting(etcd)).isGreaterThan(FLOOD / 2);
            long before = etcd.store.status().revision();

            etcd.store.answer();

            assertThat(lastRevision(few) - before).as("the clients alternate").isLessThanOrEqualTo(2 * QUIET);
            assertThat(lastRevision(flood)).as("the flood is served too").isEqualTo(1 + FLOOD + QUIET);
        }
    }

    private static List<Future<PutResponse>> write(LocalEtcd etcd, EtcdConnection client, int count) {
        int expected = etcd.store.heldAnswers() + waiting(etcd) + count;
        var put = GrpcClient.putRequest("key", ByteString.copyFrom(new byte[10_000]));
        var kv = KVGrpc.newFutureStub(client.channel());
        var answers = Stream.<Future<PutResponse>>generate(() -> kv.put(put))
                .limit(count)
                .toList();
        Await.until(
                "the writes arrive", Duration.ofMinutes(1), () -> etcd.store.heldAnswers() + waiting(etcd) == expected);
        return answers;
    }

    private static int waiting(LocalEtcd etcd) {
        return (int) etcd.meters.find("paxoskv.fairness.waiting").gauges().stream()
                .mapToDouble(Gauge::value)
                .sum();
    }

    private static long lastRevision(List<Future<PutResponse>> answers) throws Exception {
        long last = 0;
        for (Future<PutResponse> answer : answers) {
            last = Math.max(last, answer.get().getHeader().getRevision());
        }
        return last;
    }
}
