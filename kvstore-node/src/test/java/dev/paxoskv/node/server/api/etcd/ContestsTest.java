package dev.paxoskv.node.server.api.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.service.lock.Queues;
import dev.paxoskv.node.server.watch.WatchOutbox;
import dev.paxoskv.node.server.watch.WatchRequest;
import dev.paxoskv.node.server.watch.Watches;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import io.etcd.jetcd.api.CampaignRequest;
import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.ElectionGrpc.ElectionBlockingStub;
import io.etcd.jetcd.api.LeaderKey;
import io.etcd.jetcd.api.LeaderRequest;
import io.etcd.jetcd.api.LeaderResponse;
import io.etcd.jetcd.api.ProclaimRequest;
import io.etcd.jetcd.api.ResignRequest;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.etcd.jetcd.api.lock.LockRequest;
import java.io.IOException;
import java.util.Iterator;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Locks and elections over gRPC. {@link RecordedAnswersTest} compares their answers with those of etcd. */
@Timeout(300)
class ContestsTest {
    private static final long LEASE = 7;
    private static final byte[] NAME = "m".getBytes(UTF_8);
    private static final LockRequest LOCK = LockRequest.newBuilder()
            .setName(ByteString.copyFrom(NAME))
            .setLease(LEASE)
            .build();

    private static final LeaderRequest LEADER =
            LeaderRequest.newBuilder().setName(ByteString.copyFrom(NAME)).build();

    private LocalEtcd etcd;
    private EtcdConnection connection;
    private Watches watches;

    @BeforeEach
    void start() throws IOException {
        etcd = new LocalEtcd(0);
        connection = new EtcdConnection(etcd.port);
        watches = etcd.store.watches();
        etcd.store.write(new GrantLease(LEASE, 60)).join();
    }

    @AfterEach
    void stop() {
        connection.close();
        etcd.close();
        watches.close();
    }

    @Test
    void aCanceledCallDoesNotAcquireTheLock() {
        cancelBeforeTheAnswer();
        assertThat(isLocked()).isFalse();
    }

    @Test
    void aLeaseKeepsItsLockIfALaterCallIsCanceled() {
        var _ = LockGrpc.newBlockingStub(connection.channel()).lock(LOCK);
        cancelBeforeTheAnswer();
        assertThat(isLocked()).isTrue();
    }

    private void cancelBeforeTheAnswer() {
        etcd.store.holdAnswers();
        Future<?> call = LockGrpc.newFutureStub(connection.channel()).lock(LOCK);
        while (etcd.store.heldAnswers() == 0) {
            Await.nextCheck();
        }
        call.cancel(true);
        connection.status(); // the server has seen the cancellation before
        etcd.store.answer();
    }

    private boolean isLocked() {
        return etcd.store.read(Consistency.STALE).join().get(Queues.key(NAME, LEASE)) != null;
    }

    @Test
    void observerSeesEachLeader() {
        ElectionBlockingStub election =
                ElectionGrpc.newBlockingStub(connection.channel()).withDeadlineAfter(60, TimeUnit.SECONDS);
        LeaderKey first = election.campaign(campaign(LEASE, "one")).getLeader();
        Iterator<LeaderResponse> leaders = election.observe(LEADER);
        assertThat(value(leaders.next())).isEqualTo("one");
        proclaim(election, first, "two");
        assertThat(value(leaders.next())).isEqualTo("two");
        etcd.store.write(new Compact(etcd.store.status().revision())).join();
        proclaim(election, first, "three");
        assertThat(value(leaders.next())).isEqualTo("three");

        etcd.store.write(new GrantLease(LEASE + 1, 60)).join();
        var second = ElectionGrpc.newFutureStub(connection.channel()).campaign(campaign(LEASE + 1, "four"));
        var _ = election.resign(ResignRequest.newBuilder().setLeader(first).build());
        assertThat(value(leaders.next())).isEqualTo("four");
        assertThat(second).succeedsWithin(20, TimeUnit.SECONDS);
    }

    private static CampaignRequest campaign(long lease, String value) {
        return CampaignRequest.newBuilder()
                .setName(ByteString.copyFrom(NAME))
                .setLease(lease)
                .setValue(ByteString.copyFromUtf8(value))
                .build();
    }

    private static void proclaim(ElectionBlockingStub election, LeaderKey leader, String value) {
        var _ = election.proclaim(ProclaimRequest.newBuilder()
                .setLeader(leader)
                .setValue(ByteString.copyFromUtf8(value))
                .build());
    }

    private static String value(LeaderResponse leader) {
        return leader.getKv().getValue().toStringUtf8();
    }

    @Test
    void observersAboveTheLimitOfClientsAreRejected() {
        for (int i = 0; i < 20_000; i++) {
            watches.open(() -> {});
        }
        assertThatThrownBy(this::observe).hasMessageContaining("UNAVAILABLE");
        assertThat(watches.clients()).isEqualTo(20_000);
    }

    @Test
    void observersAboveTheLimitOfWatchersAreRejected() {
        WatchOutbox<Void> outbox = watches.open(() -> {});
        WatchRequest request = WatchRequest.ofKey(NAME, 1_000_000);
        for (int i = 0; i < 200_000; i++) {
            watches.watch(request, outbox, i);
        }
        assertThatThrownBy(this::observe).hasMessageContaining("UNAVAILABLE");
    }

    private boolean observe() {
        return ElectionGrpc.newBlockingStub(connection.channel())
                .withDeadlineAfter(120, TimeUnit.SECONDS)
                .observe(LEADER)
                .hasNext();
    }
}
