import dev.paxoskv.client.ClientBuilder;
import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.error.PaxosKvException;
import java.nio.file.Path;
import java.util.Map;

/** Recipes with the Java client of PaxosKV. The argument names one of them. */
public final class Recipes {
    static final String INSTANCE = "instance-" + ProcessHandle.current().pid();

    private Recipes() {}

    interface Attempt {
        void run() throws InterruptedException;
    }

    public static void main(String[] arguments) throws InterruptedException {
        try (PaxosKvClient kv = connect(System.getenv())) {
            Runtime.getRuntime().addShutdownHook(new Thread(kv::close)); // a successor need not wait for the TTL
            switch (String.join(" ", arguments)) {
                case "lock" -> Lock.run(kv);
                case "elect" -> repeat(() -> Election.lead(kv));
                case "register" -> repeat(() -> Registration.keep(kv));
                case "cache" -> repeat(() -> Cache.follow(kv));
                case "observe" -> repeat(() -> Observer.follow(kv));
                case "watch" -> Changes.print(kv);
                case "retry" -> Retry.increment(kv, "counter");
                default ->
                    throw new IllegalArgumentException("usage: Recipes lock|elect|register|cache|observe|watch|retry");
            }
        }
    }

    /** Reads variables of the command line. The common name of a client certificate is the user. */
    private static PaxosKvClient connect(Map<String, String> environment) {
        ClientBuilder builder = PaxosKvClient.builder(
                environment.getOrDefault("PAXOSKV_ENDPOINTS", "localhost:4000,localhost:4001,localhost:4002"));
        if (environment.containsKey("PAXOSKV_CACERT")) {
            builder.caCertificates(Path.of(environment.get("PAXOSKV_CACERT")));
        }
        if (environment.containsKey("PAXOSKV_CERT")) {
            builder.clientCertificate(
                    Path.of(environment.get("PAXOSKV_CERT")), Path.of(environment.get("PAXOSKV_KEY")));
        }
        return builder.build();
    }

    /** Runs the attempt again whenever it ends, until the program is stopped. */
    private static void repeat(Attempt attempt) throws InterruptedException {
        while (true) {
            try {
                attempt.run();
            } catch (PaxosKvException e) {
                System.err.println("starting again: " + e.getMessage());
            }
            Thread.sleep(1000);
        }
    }
}
