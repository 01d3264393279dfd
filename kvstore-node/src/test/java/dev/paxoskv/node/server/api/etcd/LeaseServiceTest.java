package dev.paxoskv.node.server.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.paxoskv.node.cluster.Await;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveResponse;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.LockResponse;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Leases with etcd's own stubs. {@link RecordedAnswersTest} compares the answers with those of etcd. */
@Timeout(300)
class LeaseServiceTest {
    private LocalEtcd etcd;
    private EtcdConnection connection;

    @BeforeEach
    void start() throws IOException {
        etcd = new LocalEtcd(0);
        etcd.leases.start();
        connection = new EtcdConnection(etcd.port);
    }

    @AfterEach
    void stop() {
        connection.close();
        etcd.close();
    }

    @Test
    void leaseHasItsKeysUntilItIsRevoked() {
        assertThat(grant(7, 60)).isEqualTo(60);
        put("b", 7);
        put("a", 7);
        LeaseTimeToLiveResponse found = timeToLive(7);
        assertThat(found.getGrantedTTL()).isEqualTo(60);
        assertThat(found.getTTL()).isBetween(1L, 59L);
        assertThat(found.getKeysList()).containsExactly(bytes("a"), bytes("b"));
        stub().leaseRevoke(LeaseRevokeRequest.newBuilder().setID(7).build());
        assertThat(timeToLive(7).getTTL()).isEqualTo(-1);
        assertThat(count("a")).isZero();
    }

    @Test
    void leaseWithoutKeepalivesExpires() {
        etcd.beforeAnyLeaseExpires(() -> {
            grant(7, 1);
            put("a", 7);
        });
        while (count("a") > 0) {
            Await.nextCheck();
        }
        assertThat(timeToLive(7).getTTL()).isEqualTo(-1);
    }

    @Test
    void lockIsNotGrantedToALeaseThatExpiredWhileItWaited() {
        grant(7, 600);
        lock(7).join();
        CompletableFuture<Void> granted = new CompletableFuture<>();
        CompletableFuture<LockResponse> waits = granted.thenCompose(_ -> lock(8));
        etcd.beforeAnyLeaseExpires(() -> {
            grant(8, 1);
            granted.complete(null);
            while (count("m/8") == 0) {
                Await.nextCheck();
            }
        });
        while (count("m/8") > 0) {
            Await.nextCheck(); // until the lease expires
        }
        connection
                .kv()
                .deleteRange(
                        DeleteRangeRequest.newBuilder().setKey(bytes("m/7")).build());
        assertThatThrownBy(waits::join).hasMessageContaining("mutex: session is expired");
    }

    private CompletableFuture<LockResponse> lock(long lease) {
        LockRequest request =
                LockRequest.newBuilder().setName(bytes("m")).setLease(lease).build();
        return CompletableFuture.supplyAsync(() -> LockGrpc.newBlockingStub(connection.channel())
                .withDeadlineAfter(60, TimeUnit.SECONDS)
                .lock(request));
    }

    @Test
    void serverChoosesTheIdForZero() {
        long first = stub().leaseGrant(LeaseGrantRequest.newBuilder().setTTL(60).build())
                .getID();
        assertThat(first).isPositive();
        assertThat(timeToLive(first).getGrantedTTL()).isEqualTo(60);
    }

    @Test
    void keepaliveOfAnUnknownLeaseLeavesTheStreamOpen() throws InterruptedException {
        grant(7, 60);
        Answers answers = new Answers();
        StreamObserver<LeaseKeepAliveRequest> keepalives =
                LeaseGrpc.newStub(connection.channel()).leaseKeepAlive(answers);
        keepalives.onNext(keepalive(8));
        assertThat(answers.next().getTTL()).isZero();
        for (int i = 0; i < 5000; i++) {
            keepalives.onNext(keepalive(7));
        }
        for (int i = 0; i < 5000; i++) {
            assertThat(answers.next().getTTL()).isEqualTo(60);
        }
        keepalives.onCompleted();
        assertThat(answers.next()).isEqualTo(Answers.END);
    }

    @Test
    void errorsEqualThoseOfEtcd() {
        grant(7, 60);
        assertThatThrownBy(() -> grant(7, 60)).hasMessage("FAILED_PRECONDITION: etcdserver: lease already exists");
        assertThatThrownBy(() -> grant(8, 9_000_000_001L)).hasMessage("OUT_OF_RANGE: etcdserver: too large lease TTL");
        assertThatThrownBy(() -> put("a", 8)).hasMessage("NOT_FOUND: etcdserver: requested lease not found");
    }

    private LeaseGrpc.LeaseBlockingStub stub() {
        return LeaseGrpc.newBlockingStub(connection.channel()).withDeadlineAfter(120, TimeUnit.SECONDS);
    }

    private long grant(long id, long ttl) {
        return stub().leaseGrant(
                        LeaseGrantRequest.newBuilder().setID(id).setTTL(ttl).build())
                .getTTL();
    }

    private LeaseTimeToLiveResponse timeToLive(long id) {
        return stub().leaseTimeToLive(LeaseTimeToLiveRequest.newBuilder()
                .setID(id)
                .setKeys(true)
                .build());
    }

    private void put(String key, long lease) {
        connection
                .kv()
                .put(PutRequest.newBuilder().setKey(bytes(key)).setLease(lease).build());
    }

    private long count(String key) {
        return connection
                .kv()
                .range(RangeRequest.newBuilder().setKey(bytes(key)).build())
                .getCount();
    }

    private static LeaseKeepAliveRequest keepalive(long id) {
        return LeaseKeepAliveRequest.newBuilder().setID(id).build();
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private static final class Answers implements StreamObserver<LeaseKeepAliveResponse> {
        static final LeaseKeepAliveResponse END =
                LeaseKeepAliveResponse.newBuilder().setID(-1).build();

        private final BlockingQueue<LeaseKeepAliveResponse> answers = new LinkedBlockingQueue<>();

        LeaseKeepAliveResponse next() throws InterruptedException {
            return answers.take();
        }

        @Override
        public void onNext(LeaseKeepAliveResponse answer) {
            answers.add(answer);
        }

        @Override
        public void onError(Throwable failure) {
            throw new AssertionError(failure);
        }

        @Override
        public void onCompleted() {
            answers.add(END);
        }
    }
}
