import io.etcd.jetcd.Client;
import io.etcd.jetcd.options.PutOption;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Keeps a key with the address of this process, until the lease ends. */
final class Registration {
    static void keep(Client client) throws ExecutionException, TimeoutException, InterruptedException {
        String key = "services/web/" + ProcessHandle.current().pid();
        try (Session session = new Session(client)) {
            PutOption withLease = PutOption.builder().withLeaseId(session.lease).build();
            Recipes.await(client.getKVClient().put(Recipes.bytes(key), Recipes.bytes("localhost:8080"), withLease));
            System.out.println("registered " + key);
            while (session.isAlive()) {
                Thread.sleep(1000);
            }
        }
    }
}
