package dev.paxoskv.node.data.storage.versions;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BlockDirectoryTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final Random random = new Random(1);
    private long nextChange = 1;

    /** Each block starts one to three changes after the previous one, and ten changes have the same revision. */
    private Block next() {
        nextChange += 1 + random.nextInt(3);
        return block(nextChange);
    }

    private static Block block(long change) {
        return new Block(change, change / 10, 1, new BlockUsage());
    }

    /** Compares random changes with those of a list. Directories that readers still have do not change. */
    @Test
    void behavesLikeAList() {
        BlockDirectory directory = new BlockDirectory();
        List<Block> expected = new ArrayList<>();
        for (int round = 0; round < 500; round++) {
            BlockDirectory before = directory;
            List<Block> expectedBefore = List.copyOf(expected);
            for (int i = random.nextInt(60); i > 0; i--) {
                Block added = next();
                directory = directory.append(added);
                expected.add(added);
            }
            if (!expected.isEmpty()) {
                int from = random.nextInt(expected.size());
                int longest = random.nextInt(20) == 0 ? expected.size() : 50;
                int to = Math.min(expected.size(), from + 1 + random.nextInt(longest));
                List<Block> replacement = replacement(expected.subList(from, to));
                directory = directory.replace(from, to, replacement);
                expected.subList(from, to).clear();
                expected.addAll(from, replacement);
            }
            check(directory, expected);
            assertThat(toList(before, expectedBefore.size())).isEqualTo(numbers(expectedBefore));
        }
    }

    /** Returns some of these blocks, as new ones. */
    private List<Block> replacement(List<Block> replaced) {
        int share = random.nextInt(4);
        return replaced.stream()
                .filter(each -> random.nextInt(3) < share)
                .map(each -> block(each.firstChange()))
                .toList();
    }

    private static List<Long> numbers(List<Block> blocks) {
        return blocks.stream().map(Block::firstChange).toList();
    }

    private static List<Long> toList(BlockDirectory directory, int size) {
        return numbers(IntStream.range(0, size).mapToObj(directory::get).toList());
    }

    private void check(BlockDirectory directory, List<Block> expected) {
        assertThat(toList(directory, directory.size())).isEqualTo(numbers(expected));
        long change = random.nextLong(nextChange + 2);
        assertThat(directory.indexOf(change) + 1L)
                .isEqualTo(expected.stream()
                        .filter(each -> each.firstChange() <= change)
                        .count());
        long revision = change / 10;
        assertThat(directory.indexOfRevision(revision) + 1L)
                .isEqualTo(expected.stream()
                        .filter(each -> each.firstChange() / 10 <= revision)
                        .count());
    }

    /** Compaction removes single blocks everywhere in a large directory. Each time, it copies a small part of it. */
    @Test
    void aReplacementCopiesASmallPart() {
        int blocks = 100_000;
        BlockDirectory directory = new BlockDirectory();
        for (int i = 0; i < blocks; i++) {
            directory = directory.append(next());
        }
        long before = THREADS.getCurrentThreadAllocatedBytes();
        int removed = 0;
        for (int i = 0; i < directory.size(); i += 15) {
            directory = directory.replace(i, i + 1, List.of());
            removed++;
        }
        long allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
        assertThat(directory.size()).isEqualTo(blocks - removed);
        assertThat(allocated / removed).isLessThan(directory.bytes() / 100);
    }
}
