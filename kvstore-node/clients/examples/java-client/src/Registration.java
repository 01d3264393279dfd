import dev.paxoskv.client.Lease;
import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.WriteOptions;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** Publishes the address of this instance until its lease is lost. */
final class Registration {
    static void keep(PaxosKvClient kv) throws InterruptedException {
        try (Lease lease = kv.leases().hold(Duration.ofSeconds(15))) {
            CountDownLatch lost = new CountDownLatch(1);
            lease.onLoss(lost::countDown);
            kv.put("services/web/" + Recipes.INSTANCE, "localhost:8080", new WriteOptions().lease(lease.id()));
            System.out.println("registered " + Recipes.INSTANCE);
            lost.await();
        }
    }
}
