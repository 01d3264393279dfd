package dev.paxoskv.node.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the index with a search through all watchers, for random ranges and keys. */
@Tag("ci")
class WatcherIndexTest {
    private final WatcherIndex index = new WatcherIndex();
    private final List<Watcher> all = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void findsExactlyTheWatchersOfAKey(long seed) {
        Random random = new Random(seed);
        for (int i = 0; i < 3000; i++) {
            if (all.isEmpty() || random.nextInt(5) > 1) {
                add(random);
            } else {
                index.remove(all.remove(random.nextInt(all.size())));
            }
            byte[] key = key(random);
            List<Watcher> found = new ArrayList<>();
            index.forEach(key, found::add);
            assertThat(found)
                    .containsExactlyInAnyOrderElementsOf(all.stream()
                            .filter(watcher -> contains(watcher, key))
                            .toList());
        }
        assertThat(index.all()).containsExactlyInAnyOrderElementsOf(all);
        all.forEach(index::remove);
        assertThat(index.isEmpty()).isTrue();
    }

    private void add(Random random) {
        byte[] end = random.nextInt(10) == 0 ? new byte[1] : random.nextInt(3) == 0 ? new byte[0] : key(random);
        WatchRequest request = WatchRequest.ofKey(key(random), 1).withRangeEnd(end);
        Watcher watcher = new Watcher(
                request,
                Principal.NODE,
                new WatchOutbox<>(() -> {}, _ -> {}, _ -> {}, new Counts(), new Backlog(List.of(), () -> 0)),
                0,
                new OpenWatchers());
        index.add(watcher);
        all.add(watcher);
    }

    private static byte[] key(Random random) {
        byte[] key = new byte[1 + random.nextInt(3)];
        for (int i = 0; i < key.length; i++) {
            key[i] = (byte) (random.nextInt(5) * 60);
        }
        return key;
    }

    private static boolean contains(Watcher watcher, byte[] key) {
        WatchRequest request = watcher.request();
        return Keys.compare(key, request.from()) >= 0 && Keys.isBefore(key, request.to());
    }
}
