package dev.paxoskv.node.server.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.space.SpaceLimits;
import dev.paxoskv.node.server.replica.space.SpaceStatus.State;
import dev.paxoskv.node.statemachine.LeaseTable;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.KeepLeases;
import dev.paxoskv.node.statemachine.command.Operation.OpenClientSession;
import dev.paxoskv.node.statemachine.command.Operation.RevokeLease;
import dev.paxoskv.node.statemachine.command.Operation.SessionWrite;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.StoredReply;
import dev.paxoskv.node.statemachine.command.RequestId;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests members whose leases fill the memory for their data. Uses real threads and files. */
@Timeout(120)
class FullMemoryTest {
    private static final int LEASES = 100;

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(ints = {1_000, 50_000})
    void theDataQuotaCountsHistoryUntilItIsCompacted(int valueBytes) {
        try (LocalReplicas cluster = new LocalReplicas(directory, 1, options())) {
            cluster.limits = new SpaceLimits(Long.MAX_VALUE, 0, Long.MAX_VALUE, 10L * valueBytes);
            Operation put = Operation.Put.of(new byte[] {1}, new byte[valueBytes]);
            Replica first = cluster.start(0);
            await(() -> first.status().isReady());
            for (int i = 0; i < 10; i++) {
                assertThat(first.write(put).join()).isNotInstanceOf(Reply.Failure.class);
            }
            assertThat(first.write(put).join()).isEqualTo(new Reply.Failure(ErrorCode.NO_SPACE, 11));
            cluster.stop(first);

            Replica node = cluster.start(0);
            await(() -> node.status().isReady());
            assertThat(node.write(put).join()).isEqualTo(new Reply.Failure(ErrorCode.NO_SPACE, 11));
            assertThat(node.status().space().state()).isEqualTo(State.NO_SPACE);
            node.write(new Operation.Compact(11)).join();
            assertThat(node.write(put).join().revision()).isEqualTo(12);
            assertThat(node.status().space().state()).isEqualTo(State.OK);
        }
    }

    @Test
    void aFullClusterAnswersRetriesAndOpensSessions() {
        try (LocalReplicas cluster = new LocalReplicas(directory, 1, options())) {
            cluster.limits = new SpaceLimits(Long.MAX_VALUE, 0, Long.MAX_VALUE, 1000);
            Replica node = cluster.start(0);
            await(() -> node.status().isReady()
                    && FeatureLevel.CLIENT_SESSIONS.isIn(node.view().featureLevel()));
            forLeases(node, 1, id -> new OpenClientSession(new GrantLease(id, 600)));
            LongFunction<Reply> put = sequence -> node.write(new SessionWrite(
                            new RequestId(1, sequence, 0), 0, null, Operation.Put.of(new byte[] {1}, new byte[2000])))
                    .join();
            Reply done = new Reply.PutReply(2, null);

            assertThat(put.apply(0)).isEqualTo(new StoredReply(2, done, false));
            assertThat(put.apply(1)).isEqualTo(new Reply.Failure(ErrorCode.NO_SPACE, 2));
            assertThat(put.apply(0)).isEqualTo(new StoredReply(2, done, true));
            forLeases(node, 1, id -> new OpenClientSession(new GrantLease(id + 1, 600)));
        }
    }

    @Test
    void opensMoreLeasesThanFitAndRejectsGrantsUntilSomeEnd() {
        try (LocalReplicas cluster = new LocalReplicas(directory, 1, options())) {
            Replica unlimited = cluster.start(0);
            forLeases(unlimited, LEASES, id -> new GrantLease(id, 600));
            long bytes = leases(unlimited).bytes();
            cluster.stop(unlimited);

            cluster.limits = new SpaceLimits(Long.MAX_VALUE, 0, bytes * 3 / 4);
            Replica node = cluster.start(0);
            await(() -> node.status().space().state() == State.NO_SPACE);
            assertThat(node.write(new GrantLease(LEASES + 1, 600)).join())
                    .isInstanceOfSatisfying(
                            Reply.Failure.class,
                            failure -> assertThat(failure.code()).isEqualTo(ErrorCode.NO_SPACE));
            forLeases(node, LEASES, id -> new KeepLeases(List.of(id)));
            assertThat(leases(node).size()).isEqualTo(LEASES);

            forLeases(node, LEASES / 2, RevokeLease::new);
            await(() -> node.status().space().state() == State.OK);
            forLeases(node, 1, id -> new GrantLease(id, 600));
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void anInstallationFreesManyLeasesBeforeItReadsTheNewOnes() {
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, options())) {
            cluster.limits = new SpaceLimits(Long.MAX_VALUE, 0, 100_000);
            Replica first = cluster.start(0);
            cluster.start(1);
            Replica leaving = cluster.start(2);
            forLeases(leaving, LEASES, id -> new GrantLease(id, 600));
            cluster.stop(leaving);
            long missed = cluster.storage(2).log().lastSlot() + 1;
            while (cluster.storage(0).log().firstSlot() <= missed
                    || cluster.storage(1).log().firstSlot() <= missed) {
                first.write(Operation.Put.of(new byte[] {1}, new byte[10_000]))
                        .handle((reply, failure) -> failure == null) // the leader may have changed
                        .join();
            }

            cluster.frames = _ -> false;
            Replica returned = cluster.start(2);
            LeaseTable replaced = leases(returned);
            int before = cluster.installed.get();
            assertThat(replaced.size()).isEqualTo(LEASES);
            cluster.frames = _ -> true;
            await(() -> cluster.installed.get() > before);

            assertThat(replaced.bytes()).isZero();
            assertThatThrownBy(() -> replaced.find(1)).isInstanceOf(DamagedStateException.class);
            assertThat(leases(returned).all()).hasSize(LEASES);
            assertThat(cluster.failures).isEmpty();
        }
    }

    private static void forLeases(Replica node, int count, LongFunction<Operation> operation) {
        // a new cluster has no leases until it has raised its feature level
        await(() -> node.write(new KeepLeases(List.of(1L))).join() instanceof Reply.LeaseReply);
        List<CompletableFuture<Reply>> replies = LongStream.rangeClosed(1, count)
                .mapToObj(id -> node.write(operation.apply(id)))
                .toList();
        assertThat(replies).allSatisfy(reply -> assertThat(reply.join()).isInstanceOf(Reply.LeaseReply.class));
    }

    private static LeaseTable leases(Replica node) {
        return node.read(Consistency.STALE).join().leases();
    }

    private static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            Await.nextCheck();
        }
    }

    private static ReplicaOptions options() {
        ReplicaOptions defaults = ReplicaOptions.defaults();
        Duration patient = Duration.ofSeconds(60);
        return new ReplicaOptions(
                defaults.tuning(),
                Duration.ofMillis(10),
                defaults.limits(),
                patient,
                1 << 15,
                patient,
                new ReplicaOptions.Tail(10, 1 << 10),
                defaults.applyQueueBytes());
    }
}
