package dev.paxoskv.node.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.RequestSize;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Changes the limit for requests on one member after the other. Uses real threads and files. */
@Tag("full")
@Timeout(120)
class LargeRequestsTest {
    private static final byte[] KEY = {1};

    @TempDir
    Path directory;

    @Test
    void needsTheSettingOfAllMembersToWriteAndOfNoneToRead() {
        byte[] value = new byte[RequestSize.MOST.bytes() - KEY.length];
        new Random(1).nextBytes(value);
        Put large = Put.of(KEY, value);
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, options(RequestSize.MOST))) {
            Replica first = cluster.start(0);
            cluster.start(1);
            while (!FeatureLevel.LARGE_REQUESTS.isIn(first.view().featureLevel())) {
                Await.nextCheck();
            }

            Replica last = cluster.start(2, options(RequestSize.DEFAULT));
            while (!(first.write(large).join() instanceof Reply.Failure)) {
                Await.nextCheck();
            }
            assertRejected(first, large, ErrorCode.VALUE_TOO_LARGE);
            assertRejected(first, DeleteRange.of(new byte[5 << 20]), ErrorCode.REQUEST_TOO_LARGE);

            cluster.stop(last);
            last = cluster.start(2);
            while (first.write(large).join() instanceof Reply.Failure) {
                Await.nextCheck();
            }

            cluster.stop(last);
            value[0]++;
            assertThat(first.write(large).join()).isInstanceOf(Reply.PutReply.class);
            long missed = cluster.storage(2).log().lastSlot() + 1;
            while (cluster.storage(0).log().firstSlot() <= missed
                    || cluster.storage(1).log().firstSlot() <= missed) {
                first.write(Put.of(new byte[] {2}, new byte[10_000])).join();
            }
            last = cluster.start(2, options(RequestSize.DEFAULT));
            while (last.status().revision() < first.status().revision()
                    || !last.status().isReady()) {
                Await.nextCheck();
            }
            byte[] read = Objects.requireNonNull(
                            last.read(Consistency.STALE).join().get(KEY))
                    .value();
            assertThat(Arrays.mismatch(read, value)).isEqualTo(-1);
            assertRejected(last, large, ErrorCode.VALUE_TOO_LARGE);
            assertThat(cluster.failures).isEmpty();
        }
    }

    private static void assertRejected(Replica node, Operation write, ErrorCode code) {
        assertThat(node.write(write).join())
                .isInstanceOfSatisfying(
                        Reply.Failure.class,
                        failure -> assertThat(failure.code()).isEqualTo(code));
    }

    private static ReplicaOptions options(RequestSize largest) {
        ReplicaOptions defaults = ReplicaOptions.defaults();
        Duration patient = Duration.ofSeconds(60);
        return new ReplicaOptions(
                defaults.tuning(),
                defaults.tick(),
                defaults.limits(),
                patient,
                1 << 15,
                patient,
                new ReplicaOptions.Tail(10, 1 << 10),
                defaults.applyQueueBytes(),
                largest);
    }
}
