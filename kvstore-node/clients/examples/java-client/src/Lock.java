import dev.paxoskv.client.FencedLock;
import dev.paxoskv.client.Op;
import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.error.UnknownOutcomeException;
import java.time.Duration;

/** Writes a key while it holds a lock, and prints the fencing token for other systems. */
public final class Lock {
    public static void main(String[] arguments) throws InterruptedException {
        String endpoints = "localhost:4000,localhost:4001,localhost:4002";
        try (PaxosKvClient kv = PaxosKvClient.builder(endpoints).build()) {
            run(kv);
        }
    }

    static void run(PaxosKvClient kv) throws InterruptedException {
        try (FencedLock lock = kv.tryLock("locks/report", Duration.ofMinutes(5)).orElseThrow()) {
            if (!write(kv, lock)) {
                throw new IllegalStateException("the lock was lost");
            }
            System.out.println("fencing token " + lock.token());
        }
    }

    /** The lease can expire at any time, so the write checks the lock in the same transaction. */
    private static boolean write(PaxosKvClient kv, FencedLock lock) {
        while (true) {
            try {
                return kv.txn().when(lock.fence()).then(Op.put("report", "done")).commit().succeeded();
            } catch (UnknownOutcomeException e) {
                // A retry is safe here: it writes the same value, and the fence stops a late write.
                lock.lease().requireValid();
            }
        }
    }
}
