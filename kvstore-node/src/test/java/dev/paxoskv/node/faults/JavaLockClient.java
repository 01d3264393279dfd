package dev.paxoskv.node.faults;

import dev.paxoskv.client.FencedLock;
import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.model.TxnResult;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.Member;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The Java client as a contender for the lock of {@link LockClient}. Runs until its thread is interrupted. */
record JavaLockClient(FaultCluster cluster, LockLog log, Consumer<String> violations) implements Runnable {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    @Override
    public void run() {
        try {
            for (int turn = 0; ; turn++) {
                lockOnce(cluster.member(turn));
                Await.pause(PAUSE_NANOS);
            }
        } catch (InterruptedException | CancellationException _) {
            // the run is over
        }
    }

    private void lockOnce(Member first) throws InterruptedException {
        try (PaxosKvClient kv = PaxosKvClient.over(JavaStore.connect(cluster, first))) {
            kv.tryLock("lock", Duration.ofSeconds(10)).ifPresent(lock -> hold(kv, lock));
        } catch (PaxosKvException _) {
            // the lease expires
        }
    }

    /** While the client trusts its lease, the fence must hold, and no other client may have the lock. */
    private void hold(PaxosKvClient kv, FencedLock lock) {
        long from = System.nanoTime();
        Await.pause(PAUSE_NANOS);
        TxnResult fenced = kv.txn().when(lock.fence()).commit();
        long to = System.nanoTime();
        if (lock.lease().isValid()) {
            log.add(new LockLog.Held("Java client", from, to, fenced.revision()))
                    .ifPresent(violations);
            if (!fenced.succeeded()) {
                violations.accept("the Java client has not noticed the loss of the lock " + lock.token());
            }
        }
    }
}
