import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import io.etcd.jetcd.watch.WatchResponse;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Keeps a copy of the keys with a prefix, until the watch fails, for example after a compaction. */
final class Cache {
    static void listAndWatch(Client client, ByteSequence prefix)
            throws ExecutionException, TimeoutException, InterruptedException {
        GetResponse list = Recipes.await(client.getKVClient().get(prefix, GetOption.builder().isPrefix(true).build()));
        Map<ByteSequence, ByteSequence> entries = new ConcurrentHashMap<>();
        list.getKvs().forEach(entry -> entries.put(entry.getKey(), entry.getValue()));
        System.out.println(entries);

        WatchOption afterList = WatchOption.builder()
                .isPrefix(true)
                .withRevision(list.getHeader().getRevision() + 1)
                .withRequireLeader(true) // otherwise a watch on a node that is cut off from the cluster stays silent
                .build();
        CompletableFuture<Void> end = new CompletableFuture<>();
        Watch.Listener listener =
                Watch.listener(response -> apply(response, entries), end::completeExceptionally, () -> end.complete(null));
        try (Watch.Watcher _ = client.getWatchClient().watch(prefix, afterList, listener)) {
            end.get();
        }
    }

    private static void apply(WatchResponse response, Map<ByteSequence, ByteSequence> entries) {
        for (WatchEvent event : response.getEvents()) {
            KeyValue entry = event.getKeyValue();
            if (event.getEventType() == WatchEvent.EventType.DELETE) {
                entries.remove(entry.getKey());
            } else {
                entries.put(entry.getKey(), entry.getValue());
            }
        }
        System.out.println(entries);
    }
}
