package dev.paxoskv.node.platform.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.architecture.MainCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryPlanTest {
    private static final long MIB = 1 << 20;
    private static final long DEFAULT_CACHE = 64 * MIB;

    private final AtomicLong data = new AtomicLong();

    private MemoryPlan plan(long heap, long cache) {
        MemoryPlan plan = new MemoryPlan(heap, () -> 3 * heap, Build.JVM);
        plan.follow(cache, data::get);
        return plan;
    }

    @ParameterizedTest
    @ValueSource(longs = {512, 513, 700, 1024, 1536, 2048, 4096, 5000, 32 << 10, 1 << 20})
    void allPartsFitIntoTheHeapWithAnyAmountOfData(long mebibytes) {
        long heap = mebibytes * MIB;
        MemoryPlan plan = plan(heap, DEFAULT_CACHE);
        assertThat(plan.safeDataBytes()).isEqualTo(plan.dataBytes()).isEqualTo(heap / 2);
        for (int percent = 0; percent <= 100; percent++) {
            data.set(plan.dataBytes() * percent / 100);
            assertThat(plan.plannedBytes()).as("at %d percent", percent).isLessThanOrEqualTo(heap);
        }
    }

    @Test
    void allPartsFitIntoASmallHeap() {
        for (long heap = 120 * MIB; heap < 512 * MIB; heap += MIB) {
            MemoryPlan plan = plan(heap, plan(heap, 0).defaultCacheBytes());
            assertThat(plan.safeDataBytes()).isEqualTo(plan.dataBytes());
            for (int tenths = 0; tenths <= 10; tenths++) {
                data.set(plan.dataBytes() * tenths / 10);
                assertThat(plan.plannedBytes()).isLessThanOrEqualTo(heap);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"128, 9, 35, 250", "256, 27, 109, 500", "512, 64, 256, 1000", "1536, 64, 768, 1000"})
    void onlyASmallHeapHasSmallerDefaults(long heap, long cache, long dataLimit, int ofThousand) {
        MemoryPlan plan = plan(heap * MIB, 0);
        assertThat(plan.defaultCacheBytes()).isEqualTo(cache * MIB);
        assertThat(plan.dataBytes()).isEqualTo(dataLimit * MIB);
        assertThat(MemoryPlan.heapFor(dataLimit * MIB)).isEqualTo(heap * MIB);
        assertThat(plan.scaled(1000)).isEqualTo(ofThousand);
    }

    @ParameterizedTest
    @CsvSource({"128, 452", "128, 4096", "256, 640", "512, 1016", "512, 1024", "512, 1536", "1536, 2072", "16384, 32768"
    })
    void theProcessFitsIntoItsContainer(long heap, long container) {
        MemoryPlan plan = new MemoryPlan(heap * MIB, () -> container * MIB, Build.JVM);
        long network = 2 * (plan.unreadAnswerBytes() + plan.requestBytes()) + plan.firstMessageBytes();
        assertThat(plan.residentBytes()).isBetween((heap + 200) * MIB + network, container * MIB);
        assertThat(network).as("the JVM's limit for direct buffers").isLessThanOrEqualTo((heap - 32) * MIB);
    }

    @Test
    void theNativeExecutableFitsEachContainerFrom256MiB() {
        for (long limit = 256 * MIB; limit <= 4096 * MIB; limit += 8 * MIB) {
            long container = limit;
            MemoryPlan plan = new MemoryPlan(container / 2, () -> container, Build.NATIVE);
            assertThat(plan.residentBytes()).isLessThanOrEqualTo(container);
            assertThat(plan.requestBytes()).isGreaterThanOrEqualTo(4 * MIB);
        }
    }

    @Test
    void aContainerThatIsTooSmallStillAdmitsBursts() {
        MemoryPlan plan = new MemoryPlan(1000 * MIB, () -> 1024 * MIB, Build.JVM);
        assertThat(plan.residentBytes()).isGreaterThan(plan.containerBytes());
        assertThat(plan.requestBytes()).isEqualTo(32 * MIB);
    }

    @Test
    void dividesTheUsualHeap() {
        MemoryPlan plan = plan(512 * MIB, DEFAULT_CACHE);
        assertThat(plan.queueBytes()).isEqualTo(16 * MIB);
        assertThat(plan.readBytes()).isEqualTo(64 * MIB);
        assertThat(plan.jsonBytes()).isEqualTo(8 * MIB);
        assertThat(plan.calls()).isEqualTo(16_384);
        assertThat(sharedLimits(plan)).containsExactly(17 * MIB, 64 * MIB, 32 * MIB);

        data.set(256 * MIB);
        assertThat(sharedLimits(plan)).containsExactly(MIB, 4 * MIB, 2 * MIB);
        assertThat(plan.plannedBytes()).isEqualTo(512 * MIB);
    }

    @Test
    void streamsShareTheHeapWithTheDataAndTheRequests() {
        MemoryPlan plan = plan(512 * MIB, DEFAULT_CACHE);
        plan.followLastingCalls(() -> 16_384);
        assertThat(plan.lastingCalls()).isEqualTo(16_384);
        assertThat(sharedLimits(plan)).containsExactly(9 * MIB, 36 * MIB, 18 * MIB);
        data.set(256 * MIB);
        assertThat(plan.lastingCalls()).isEqualTo(8192);
        data.set(450 * MIB);
        assertThat(plan.lastingCalls()).isZero();
    }

    @Test
    void watchersConnectionsAndStreamsShareOneRoom() {
        MemoryPlan plan = plan(512 * MIB, DEFAULT_CACHE);
        assertThat(plan.watcherBytes()).isEqualTo(304 * MIB);
        assertThat(plan.connections()).isEqualTo(40_960);

        plan.followWatchers(() -> 304 * MIB);
        assertThat(plan.watcherBytes()).isEqualTo(304 * MIB);
        assertThat(plan.lastingCalls()).isEqualTo(2048);
        assertThat(sharedLimits(plan)).containsExactly(MIB, 4 * MIB, 2 * MIB);

        plan.followConnections(() -> 1024);
        assertThat(plan.lastingCalls()).isEqualTo(1024);
        data.set(450 * MIB);
        assertThat(plan.connections()).isEqualTo(2048);
        assertThat(plan.watcherBytes()).isEqualTo(8 * MIB);
    }

    @Test
    void theMostWatchersStayUntilTheDataIsAlmostFull() {
        MemoryPlan plan = plan(512 * MIB, DEFAULT_CACHE);
        long most = 200_000L * 640;
        plan.followWatchers(() -> most);

        data.set(plan.dataBytes() * 8 / 10);
        assertThat(plan.keptWatcherBytes()).isGreaterThan(most);
        data.set(plan.dataBytes());
        assertThat(plan.keptWatcherBytes()).isEqualTo(80 * MIB);
    }

    @Test
    void watchersStayWithinThePlanOfTheSmallestHeap() {
        MemoryPlan plan = plan(128 * MIB, 9 * MIB);
        assertThat(plan.watcherBytes()).isEqualTo(31 * MIB);
        data.set(plan.dataBytes());
        assertThat(plan.keptWatcherBytes()).isEqualTo(6 * MIB);
    }

    private static List<Long> sharedLimits(MemoryPlan plan) {
        return List.of(plan.unsavedBytes(), plan.requestBytes(), plan.eventBytes());
    }

    /** A node opens a store of any size, and clients must be able to delete from it. */
    @Test
    void leavesMemoryForRequestsIfTheDataExceedsItsLimit() {
        data.set(450 * MIB);
        assertThat(sharedLimits(plan(512 * MIB, DEFAULT_CACHE))).containsExactly(MIB, 4 * MIB, 2 * MIB);
    }

    @Test
    void aLargeCacheLeavesLessForTheData() {
        assertThat(plan(512 * MIB, 164 * MIB).safeDataBytes()).isEqualTo(156 * MIB);
        assertThat(plan(512 * MIB, 1024 * MIB).safeDataBytes()).isZero();
    }

    @Test
    void noOtherClassReadsTheSizeOfTheHeap() throws IOException {
        List<String> readers = new ArrayList<>();
        for (Path file : MainCode.sources()) {
            String code = Files.readString(file);
            if (code.contains("maxMemory") || code.contains("getHeapMemoryUsage")) {
                readers.add(file.getFileName().toString());
            }
        }
        assertThat(readers).containsExactly("MemoryPlan.java");
    }
}
