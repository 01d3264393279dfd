package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.CompactionRequest;
import dev.paxoskv.etcd.DeleteRangeRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three processes whose file systems fill up. */
@Timeout(1800)
@Tag("full")
class FullDiskIT {
    private static final int SMALL_MEGABYTES = Integer.getInteger("paxoskv.volume.megabytes", 160);
    private static final ByteString VALUE = ByteString.copyFrom(new byte[256 << 10]);

    /** The values of these keys are larger than a small volume. */
    private static final int KEYS_ABOVE_SMALL_VOLUME = SMALL_MEGABYTES * (1 << 20) / VALUE.size() + 1;

    /** The number of keys to delete at once. The reserve of a full volume has enough space for this change. */
    private static final int PORTION = 20;

    private final Deque<String> keys = new ArrayDeque<>();
    private final List<SmallFileSystem> volumes = new ArrayList<>();
    private TestCluster cluster;
    private int written;

    @BeforeEach
    void create(@TempDir Path directory) {
        cluster = TestCluster.in(directory)
                .with("PAXOSKV_STORAGE_SEGMENT_BYTES", "4194304")
                .build(3);
    }

    @AfterEach
    void end() {
        cluster.close();
        volumes.forEach(SmallFileSystem::close);
    }

    private void limit(Member member, int megabytes) {
        volumes.add(SmallFileSystem.mount(cluster.data(member.index()), megabytes));
    }

    /** Writes a value. Returns false if there was no space. */
    private boolean put(Member by) {
        String key = String.format("key-%06d", written++);
        try {
            var _ = GrpcClient.answered(() -> by.grpc().stub().put(GrpcClient.putRequest(key, VALUE)));
            keys.add(key);
            return true;
        } catch (StatusRuntimeException rejected) {
            assertThat(rejected.getStatus().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
            assertThat(rejected.getStatus().getDescription()).isEqualTo("etcdserver: mvcc: database space exceeded");
            delete(by, key); // an earlier attempt may have stored the value without a response
            return false;
        }
    }

    private static void delete(Member by, String key) {
        DeleteRangeRequest request = DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .build();
        var _ = GrpcClient.answered(() -> by.grpc().stub().deleteRange(request));
    }

    /** Deletes the oldest keys and compacts their history. */
    private void deletePortion(Member by) {
        for (int i = 0; i < PORTION && !keys.isEmpty(); i++) {
            delete(by, keys.remove());
        }
        var _ = GrpcClient.answered(() -> by.grpc()
                .stub()
                .compact(CompactionRequest.newBuilder()
                        .setRevision(by.revision())
                        .build()));
    }

    private static long count(Member by) {
        return by.grpc().count("key-");
    }

    private void assertAllRun() {
        assertThat(cluster.members()).allMatch(member -> member.process().isAlive());
    }

    private static String space(Member member) {
        return member.http().status().at("/space/state").asText();
    }

    @Test
    void fullClusterRejectsOnlyNewData() {
        cluster.members().forEach(member -> limit(member, SMALL_MEGABYTES));
        cluster.start();
        Member first = cluster.member(0);
        while (put(first)) {
            assertThat(written).as("values of 256 KiB").isLessThan(4 * SMALL_MEGABYTES);
        }
        assertThat(keys).hasSizeGreaterThan(20);
        // truncating the log can free space for some more values
        Await.until("an HTTP client is told that there is no space", TestCluster.PATIENCE, () -> {
            HttpResponse<String> answer = first.http().put("rejected", VALUE.toByteArray());
            return answer.statusCode() == 507 && answer.body().contains("no_space");
        });
        assertAllRun();

        cluster.members().forEach(member -> member.process().kill());
        cluster.start();
        Await.until("the restarted nodes know that they are full", TestCluster.PATIENCE, () -> !put(first));
        for (Member member : cluster.members()) {
            assertThat(count(member)).isEqualTo(keys.size());
        }

        int before = keys.size();
        Await.until(() -> "writes resume; " + keys.size() + " keys are left", TestCluster.PATIENCE, () -> {
            if (!keys.isEmpty()) {
                deletePortion(first);
            }
            return put(first);
        });
        assertThat(keys).as("the remaining keys of %d", before).isNotEmpty();
        cluster.awaitLevel();
        for (Member member : cluster.members()) {
            assertThat(count(member)).isEqualTo(keys.size());
        }
        assertAllRun();
    }

    @Test
    void fullNodeDoesNotStopWritesAndCatchesUpAfterResize() {
        Member small = cluster.member(0);
        Member other = cluster.member(1);
        limit(small, SMALL_MEGABYTES);
        cluster.start();
        while (!space(small).equals("stalled")) {
            assertThat(put(other)).isTrue();
        }
        while (keys.size() < KEYS_ABOVE_SMALL_VOLUME) {
            assertThat(put(other)).as("the other nodes have space").isTrue();
        }
        assertAllRun();
        // it continues for a moment whenever a checkpoint has freed space
        Await.until(
                "the data does not fit",
                TestCluster.PATIENCE,
                () -> !small.http().isReady());
        assertThat(count(other)).isEqualTo(keys.size());

        volumes.getFirst().resize(16 * SMALL_MEGABYTES);
        small.awaitReady();
        cluster.awaitLevel();
        assertThat(count(small)).isEqualTo(keys.size());
    }
}
