package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.PutRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills the leader of three processes while a client writes. Each step waits for progress, so no speed is needed. */
class FailoverIT {
    private static final int WRITES_PER_STEP = 50;

    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
    private final AtomicBoolean writing = new AtomicBoolean(true);

    @Test
    void keepsAcknowledgedWritesWhenTheLeaderIsKilled(@TempDir Path directory) {
        try (TestCluster cluster = new TestCluster(3, directory).start()) {
            Member leader = cluster.awaitLeader();
            List<Member> survivors = cluster.members().stream()
                    .filter(member -> member.index() != leader.index())
                    .toList();
            CompletableFuture<Void> writer =
                    CompletableFuture.runAsync(() -> write(survivors), Thread.ofPlatform()::start);
            try {
                awaitWrites(writer);
                leader.process().kill();
                awaitWrites(writer);
                assertThat(cluster.awaitLeader()).isIn(survivors);
                cluster.start();
                awaitWrites(writer);
            } finally {
                writing.set(false);
            }
            writer.join();

            cluster.awaitLevel();
            for (Member member : cluster.members()) {
                assertThat(contents(member)).as(member.name()).isEqualTo(acknowledged);
            }
        }
    }

    /** Each key is written with one value only, so a retry after an unknown outcome does no harm. */
    private void write(List<Member> members) {
        Pace pace = new Pace(100);
        for (int number = 0; writing.get(); number++) {
            String key = "key-" + number;
            PutRequest put = GrpcClient.putRequest(key, ByteString.copyFromUtf8(Integer.toString(number)));
            GrpcClient client = members.get(number % members.size()).grpc();
            GrpcClient.answered(() -> client.stub().put(put));
            acknowledged.put(key, (long) number);
            pace.await();
        }
    }

    private void awaitWrites(CompletableFuture<Void> writer) {
        int expected = acknowledged.size() + WRITES_PER_STEP;
        Await.until(expected + " writes are acknowledged", TestCluster.PATIENCE, () -> {
            writer.getNow(null); // throws the failure of the writer
            return acknowledged.size() >= expected;
        });
    }

    private static Map<String, Long> contents(Member member) {
        return GrpcClient.answered(() -> member.grpc().allHere(0)).stream()
                .collect(Collectors.toMap(Stored::key, Stored::number));
    }
}
