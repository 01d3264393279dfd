import dev.paxoskv.client.Keys;
import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.PrefixCopy;
import dev.paxoskv.client.model.Bytes;
import java.util.Map;
import java.util.TreeMap;

/** Keeps a copy of a prefix, and prints it after each change. */
final class Cache {
    static void follow(PaxosKvClient kv) throws InterruptedException {
        try (PrefixCopy services = kv.copy(Keys.prefix("services/"), Cache::show)) {
            Thread.sleep(Long.MAX_VALUE); // a real program calls services.get(key) meanwhile
        }
    }

    private static void show(PrefixCopy services) {
        Map<Bytes, Bytes> values = new TreeMap<>();
        services.entries().forEach(entry -> values.put(entry.key(), entry.value()));
        System.out.println(services.isStale() ? "stale: " + values : values);
    }
}
