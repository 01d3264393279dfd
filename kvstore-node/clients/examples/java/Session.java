import io.etcd.jetcd.Client;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.support.CloseableClient;
import io.etcd.jetcd.support.Observers;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** A lease that jetcd renews until the session is closed. */
final class Session implements AutoCloseable {
    private static final Duration TTL = Duration.ofSeconds(10);

    final long lease;
    private final Client client;
    private final CloseableClient renewals;
    private volatile long renewedAt = System.nanoTime();

    Session(Client client) throws ExecutionException, TimeoutException, InterruptedException {
        this.client = client;
        lease = Recipes.await(client.getLeaseClient().grant(TTL.toSeconds())).getID();
        renewals = client.getLeaseClient()
                .keepAlive(lease, Observers.<LeaseKeepAliveResponse>observer(_ -> renewedAt = System.nanoTime()));
    }

    /** Whether the lease probably still exists. Only a condition in a transaction can be sure. */
    boolean isAlive() {
        return System.nanoTime() - renewedAt < TTL.toNanos();
    }

    /** Revokes the lease, which deletes its keys and releases its locks. */
    @Override
    public void close() throws InterruptedException {
        renewals.close();
        try {
            Recipes.await(client.getLeaseClient().revoke(lease));
        } catch (ExecutionException | TimeoutException e) {
            System.err.println("cannot revoke the lease: " + e);
        }
    }
}
