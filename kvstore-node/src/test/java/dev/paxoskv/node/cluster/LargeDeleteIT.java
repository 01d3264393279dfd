package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.DeleteRangeRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Deletes more data with one command than fits into the heap of the nodes (512 MiB). {@code -Dpaxoskv.values=1400} writes
 * 1.4 GB.
 */
@Timeout(1800)
@Tag("full")
class LargeDeleteIT {
    private static final int VALUES = Integer.getInteger("paxoskv.values", 700);
    private static final ByteString VALUE = ByteString.copyFrom(new byte[1_000_000]);

    /** Few, because a node limits the memory for requests in progress. */
    private static final int CLIENTS = 4;

    @Test
    void deletesMoreDataThanFitsIntoMemory(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = new TestCluster(3, directory)) {
            cluster.start();
            Member first = cluster.member(0);
            writeAll(first);
            DeleteRangeRequest all = DeleteRangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("big/"))
                    .setRangeEnd(ByteString.copyFromUtf8("big0"))
                    .build();

            var _ = GrpcClient.answered(() -> first.grpc().stub().deleteRange(all));

            assertThat(first.grpc().count("big/")).isZero();
            cluster.awaitLevel();
            assertThat(cluster.members()).allMatch(member -> member.process().isAlive());
            cluster.members().forEach(member -> member.process().kill());
            cluster.start(); // the command is still in the log
            var _ = GrpcClient.answered(() -> first.grpc().stub().put(GrpcClient.putRequest("after", VALUE)));
            cluster.awaitLevel();
        }
    }

    private static void writeAll(Member node) throws Exception {
        List<Future<?>> writes = new ArrayList<>();
        try (ExecutorService clients = Executors.newFixedThreadPool(CLIENTS)) {
            for (int i = 0; i < VALUES; i++) {
                String key = String.format("big/%06d", i);
                writes.add(clients.submit(() -> {
                    var _ = GrpcClient.answered(() -> node.grpc().stub().put(GrpcClient.putRequest(key, VALUE)));
                }));
            }
        }
        for (Future<?> write : writes) {
            write.get();
        }
    }
}
