package dev.paxoskv.node.server.browse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Folders, search and sizes, on the real state machine. */
class BrowseTest {
    private static final byte[] NONE = {};
    private final LocalKeyValueService store = new LocalKeyValueService();

    @AfterEach
    void stop() {
        store.watches().close();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static Grouping below(String prefix) {
        return new Grouping(bytes(prefix), bytes("/"));
    }

    private ReadView view() {
        return store.read(Consistency.STALE).join();
    }

    private void fill(int count, IntFunction<Put> put) {
        for (int from = 0; from < count; from += 128) {
            List<TxnOperation> puts = IntStream.range(from, Math.min(count, from + 128))
                    .<TxnOperation>mapToObj(put)
                    .toList();
            store.write(new Txn(List.of(), puts, List.of())).join();
        }
    }

    @Test
    void pagesOfEverySizeHaveEachChildOnce() {
        Random random = new Random(1);
        byte[] letters = {0, '/', 'a', (byte) 0xff};
        Set<byte[]> keys = new TreeSet<>(Keys.ORDER);
        while (keys.size() < 150) {
            byte[] key = new byte[1 + random.nextInt(5)];
            for (int i = 0; i < key.length; i++) {
                key[i] = letters[random.nextInt(letters.length)];
            }
            keys.add(key);
            store.write(Put.of(key, NONE)).join();
        }
        for (byte[] delimiter : List.of(bytes("/"), bytes("a/"), new byte[] {(byte) 0xff})) {
            for (byte[] prefix : List.of(NONE, bytes("/"), new byte[] {(byte) 0xff})) {
                Grouping grouping = new Grouping(prefix, delimiter);
                Map<Place, Long> expected = keys.stream()
                        .filter(grouping::contains)
                        .collect(Collectors.groupingBy(grouping::folderOf, Collectors.counting()));
                IntStream.of(1, 3, 1000)
                        .forEach(limit -> assertThat(children(grouping, limit)).isEqualTo(expected));
            }
        }
    }

    private Map<Place, Long> children(Grouping grouping, int limit) {
        Map<Place, Long> children = new HashMap<>();
        for (byte[] start = NONE; start != null; ) {
            Folder page = Folder.read(view(), grouping, start, limit);
            assertThat(page.folders().size() + page.keys().size()).isBetween(1, limit);
            page.folders().forEach(child -> children.merge(new Place(child.prefix(), true), child.count(), Long::sum));
            page.keys().forEach(key -> children.merge(new Place(key.key(), false), 1L, Long::sum));
            start = page.next();
        }
        return children;
    }

    @ParameterizedTest
    @CsvSource({
        "'', app/a/b, app/*",
        "app/, app/a/b, app/a/*",
        "app/, app/a, app/a",
        "'', /app/a, /app/*",
        "'', /registry/pods/default/a.b, /registry/pods/*",
        "/registry/, /registry/example.com/widgets/a, /registry/example.com/widgets/*",
        "'', /registry/health, /registry/health",
        "/registry/pods/, /registry/pods/default/a, /registry/pods/default/*"
    })
    void statisticsGroupKeys(String prefix, String key, String group) {
        assertThat(below(prefix).groupOf(bytes(key))).hasToString(group);
    }

    @Test
    void searchFindsWhatIndexOfFinds() {
        Random random = new Random(2);
        IntFunction<String> word = length -> random.ints(length, 0, random.nextBoolean() ? 3 : 7)
                .mapToObj(i -> "abA\u00e4\u00c4\u1e01\u1e00".substring(i, i + 1))
                .collect(Collectors.joining());
        for (int i = 0; i < 2000; i++) {
            String text = word.apply(1 + random.nextInt(6));
            String value = word.apply(random.nextInt(40));
            assertThat(new Search(bytes(text), Search.In.KEYS, false).find(bytes(value)))
                    .isEqualTo(offset(value, value.indexOf(text)));
            assertThat(new Search(bytes(text), Search.In.KEYS, true).find(bytes(value)))
                    .isEqualTo(offset(value, value.toLowerCase(Locale.ROOT).indexOf(text.toLowerCase(Locale.ROOT))));
        }
    }

    private static int offset(String value, int index) {
        return index < 0 ? index : bytes(value.substring(0, index)).length;
    }

    @Test
    void searchIgnoresTheCaseOfLettersBetweenOtherBytes() {
        byte[] value = HexFormat.of().parseHex("ffe2f7bfbfbfc384ce");

        assertThat(new Search(bytes("\u00e4"), Search.In.KEYS, true).find(value))
                .isEqualTo(6);
        assertThat(new Search(bytes("\u00f6"), Search.In.KEYS, true).find(value))
                .isEqualTo(-1);
        assertThat(new Search(new byte[] {(byte) 0x84}, Search.In.KEYS, true).find(value))
                .isEqualTo(7);
    }

    @Test
    void aSearchOfValuesEndsAfterItsBytes() {
        for (int i = 10; i < 30; i++) {
            store.write(Put.of(bytes("k" + i), new byte[1 << 20])).join();
        }
        Search.Page page = new Search(bytes("x"), Search.In.VALUES, false).read(view(), NONE, NONE, 10);
        assertThat(page.examined()).isEqualTo(Search.MAX_BYTES >> 20);
        assertThat(page.next()).isEqualTo(bytes("k26"));
    }

    @Test
    void manyKeysHaveExactSizesAndAreSearchedInParts() {
        int count = 150_000;
        fill(count, i -> Put.of(bytes("big/" + (1_000_000 + i)), new byte[i < count * 4 / 5 ? 0 : 100]));
        fill(100, i -> Put.of(bytes("small/" + (100 + i)), new byte[i == 77 ? 1_000_000 : 0]));

        PrefixSizes.Report sizes = PrefixSizes.read(view(), below(""), 5, () -> {});
        PrefixSizes.Size big = sizes.largest().getFirst().size();
        assertThat(big.keys()).isEqualTo(count);
        assertThat(big.bytes()).isEqualTo(count * 31L);
        assertThat(sizes.largest().getLast().size()).isEqualTo(new PrefixSizes.Size(100, 1_000_900));

        Search.Page page = new Search(bytes("small"), Search.In.KEYS, false).read(view(), NONE, NONE, 10);
        assertThat(page.examined()).isEqualTo(Search.MAX_KEYS);
        assertThat(page.matches()).isEmpty();
        assertThat(page.next()).isNotNull();
    }

    @Test
    void theLargestOfManyFoldersCanBeTheLast() {
        fill(20_100, i -> Put.of(bytes((100_000 + i) + "/a"), new byte[i / 20_099]));
        PrefixSizes.Report sizes = PrefixSizes.read(view(), below(""), 3, () -> {});
        assertThat(sizes.largest().getFirst().place()).hasToString("120099/*");
        assertThat(sizes.largest()).hasSize(3);
        assertThat(sizes.total()).isEqualTo(new PrefixSizes.Size(20_100, 20_100 * 8 + 1));
    }
}
