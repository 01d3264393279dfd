package dev.paxoskv.node.faults;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.LeaseGrantRequest;
import dev.paxoskv.etcd.LeaseGrpc;
import dev.paxoskv.etcd.LeaseRevokeRequest;
import dev.paxoskv.etcd.LockGrpc;
import dev.paxoskv.etcd.LockRequest;
import dev.paxoskv.etcd.LockResponse;
import dev.paxoskv.etcd.UnlockRequest;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.faults.LockLog.Held;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A client that competes with other clients for a lock. It holds the lock until it releases it, or until its lease may have
 * expired. Runs until its thread is interrupted.
 */
final class LockClient implements Runnable {
    private static final long TTL_SECONDS = 10;
    private static final long SHORTEST_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long LONGEST_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final ByteString NAME = ByteString.copyFromUtf8("lock");

    private final FaultCluster cluster;
    private final String name;
    private final LockLog log;
    private final Consumer<String> violations;

    LockClient(FaultCluster cluster, String name, LockLog log, Consumer<String> violations) {
        this.cluster = cluster;
        this.name = name;
        this.log = log;
        this.violations = violations;
    }

    @Override
    public void run() {
        try {
            while (true) {
                Member node = cluster.member(ThreadLocalRandom.current().nextInt(FaultCluster.SIZE));
                try {
                    lockOnce(node);
                } catch (StatusRuntimeException failed) {
                    // the lease expires
                }
                pause();
            }
        } catch (CancellationException ended) {
            // the run is over
        }
    }

    private static void pause() {
        Await.pause(ThreadLocalRandom.current().nextLong(SHORTEST_NANOS, LONGEST_NANOS));
    }

    private void lockOnce(Member node) {
        var leases = LeaseGrpc.newBlockingStub(node.grpc().channel());
        var locks = LockGrpc.newBlockingStub(node.grpc().channel());
        long granted = System.nanoTime();
        long lease = leases.withDeadlineAfter(TTL_SECONDS, TimeUnit.SECONDS)
                .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build())
                .getID();
        LockResponse lock = locks.withDeadlineAfter(TTL_SECONDS, TimeUnit.SECONDS)
                .lock(LockRequest.newBuilder().setName(NAME).setLease(lease).build());
        long from = System.nanoTime();
        long expiry = granted + TimeUnit.SECONDS.toNanos(TTL_SECONDS);
        if (from - expiry < 0) {
            pause();
            long to = Math.min(System.nanoTime() - from, expiry - from) + from;
            long revision = lock.getHeader().getRevision();
            log.add(new Held(name, from, to, revision)).ifPresent(violations);
        }
        var _ = locks.withDeadlineAfter(TTL_SECONDS, TimeUnit.SECONDS)
                .unlock(UnlockRequest.newBuilder().setKey(lock.getKey()).build());
        var _ = leases.withDeadlineAfter(TTL_SECONDS, TimeUnit.SECONDS)
                .leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());
    }
}
