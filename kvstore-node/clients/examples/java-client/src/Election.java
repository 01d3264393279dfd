import dev.paxoskv.client.FencedLock;
import dev.paxoskv.client.LockOptions;
import dev.paxoskv.client.PaxosKvClient;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/** Campaigns, and leads until its lock is lost, or the client is closed. */
final class Election {
    static void lead(PaxosKvClient kv) throws InterruptedException {
        LockOptions candidate = new LockOptions().value(Recipes.INSTANCE);
        Optional<FencedLock> won = kv.tryLock("elections/scheduler", Duration.ofDays(1), candidate);
        if (won.isEmpty()) {
            return;
        }
        try (FencedLock leadership = won.get()) {
            CountDownLatch lost = new CountDownLatch(1);
            leadership.onLoss(lost::countDown);
            System.out.println("leading with token " + leadership.token());
            lost.await(); // a real leader works meanwhile, and fences its writes
            System.out.println("lost the leadership");
        }
    }
}
