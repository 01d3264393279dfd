import dev.paxoskv.client.Keys;
import dev.paxoskv.client.Pages;
import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.Watch;
import dev.paxoskv.client.WatchOptions;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.Entry;
import dev.paxoskv.client.model.WatchEvent;
import java.util.Map;
import java.util.TreeMap;

/** Keeps a copy of a prefix. After a compaction the watch throws, and the next attempt starts with an empty cache. */
final class Cache {
    static void listAndWatch(PaxosKvClient kv, Keys keys) throws InterruptedException {
        Map<Bytes, Bytes> cache = new TreeMap<>();
        Pages<Entry> list = kv.list(keys);
        list.forEach(entry -> cache.put(entry.key(), entry.value()));
        System.out.println(cache);

        try (Watch watch = kv.watch(keys, new WatchOptions().fromRevision(list.revision() + 1))) {
            watch.forEach(event -> {
                event.changes().forEach(change -> apply(change, cache));
                System.out.println(cache);
            });
        }
    }

    private static void apply(WatchEvent.Change change, Map<Bytes, Bytes> cache) {
        if (change.deleted()) {
            cache.remove(change.key());
        } else {
            cache.put(change.key(), change.value());
        }
    }
}
