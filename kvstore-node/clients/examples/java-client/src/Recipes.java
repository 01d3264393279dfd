import dev.paxoskv.client.ClientBuilder;
import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.error.PaxosKvException;
import java.util.HashMap;
import java.util.Map;

/** Recipes with the Java client of PaxosKV. The argument names one of them. */
public final class Recipes {
    static final String INSTANCE = "instance-" + ProcessHandle.current().pid();

    private Recipes() {}

    interface Attempt {
        void run() throws InterruptedException;
    }

    public static void main(String[] arguments) throws InterruptedException {
        Map<String, String> variables = new HashMap<>(System.getenv());
        variables.putIfAbsent("PAXOSKV_ENDPOINTS", "localhost:4000,localhost:4001,localhost:4002");
        try (PaxosKvClient kv = ClientBuilder.fromEnvironment(variables).build()) {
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
