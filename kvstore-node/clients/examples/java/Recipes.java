import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import java.io.File;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/** Recipes for PaxosKV with jetcd: {@code java -cp "$JETCD" Recipes.java lock|elect|register|cache}. */
public final class Recipes {
    /** Longer than the request timeout of the nodes, so that a write has a known outcome if possible. */
    private static final long REQUEST_SECONDS = 10;

    interface Attempt {
        void run() throws ExecutionException, TimeoutException, InterruptedException;
    }

    public static void main(String[] arguments) throws Exception {
        try (Client client = connect(System.getenv())) {
            switch (String.join(" ", arguments)) {
                case "lock" -> FencedLock.run(client);
                case "elect" -> repeat(() -> Election.lead(client));
                case "register" -> repeat(() -> Registration.keep(client));
                case "cache" -> repeat(() -> Cache.listAndWatch(client, bytes("services/")));
                default -> throw new IllegalArgumentException("usage: Recipes.java lock|elect|register|cache");
            }
        }
    }

    /** Reads the same variables as etcdctl, with endpoints as URLs. The common name of a client certificate is the user. */
    private static Client connect(Map<String, String> environment) throws SSLException {
        String endpoints = environment.getOrDefault(
                "ETCDCTL_ENDPOINTS", "http://localhost:5000,http://localhost:5001,http://localhost:5002");
        ClientBuilder builder = Client.builder().endpoints(endpoints.split(","));
        if (environment.containsKey("ETCDCTL_CACERT")) {
            builder.sslContext(tls -> {
                tls.trustManager(new File(environment.get("ETCDCTL_CACERT")));
                if (environment.containsKey("ETCDCTL_CERT")) {
                    tls.keyManager(new File(environment.get("ETCDCTL_CERT")), new File(environment.get("ETCDCTL_KEY")));
                }
            });
        }
        return builder.build();
    }

    /** Runs the attempt again whenever it ends, until the program is stopped. */
    private static void repeat(Attempt attempt) throws InterruptedException {
        while (true) {
            try {
                attempt.run();
            } catch (ExecutionException | TimeoutException e) {
                System.err.println("starting again: " + e);
            }
            Thread.sleep(1000);
        }
    }

    static <T> T await(CompletableFuture<T> response) throws ExecutionException, TimeoutException, InterruptedException {
        return response.get(REQUEST_SECONDS, TimeUnit.SECONDS);
    }

    static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }
}
