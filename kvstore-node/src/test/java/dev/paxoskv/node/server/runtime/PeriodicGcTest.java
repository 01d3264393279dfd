package dev.paxoskv.node.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeriodicGcTest {
    private static final String EXPLICIT = "(System.gc())";

    @Test
    void startsConcurrentCyclesWithTheOptionsOfANode() throws Exception {
        assertThat(gcLogWith("-XX:+UseG1GC -XX:+ExplicitGCInvokesConcurrent"))
                .filteredOn(line -> line.contains(EXPLICIT))
                .hasSizeGreaterThan(1)
                .allMatch(line -> line.contains("Concurrent Start"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-XX:+UseG1GC", "-XX:+UseSerialGC -XX:+ExplicitGCInvokesConcurrent"})
    void startsNoFullCollection(String options) throws Exception {
        assertThat(gcLogWith(options)).isNotEmpty().noneMatch(line -> line.contains(EXPLICIT));
    }

    @Test
    void collectsEarlyOnlyAfterALargeChangeOfTheData() {
        try (PeriodicGc gc = new PeriodicGc()) {
            assertThat(LongStream.of(10, 200, 240, 160, 140, 140, 20, 10).filter(mib -> gc.isDue(mib << 20)))
                    .containsExactly(200L, 140L, 20L);
        }
    }

    private static List<String> gcLogWith(String options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(options.split(" ")));
        command.addAll(List.of("-Xlog:gc", "-cp", System.getProperty("java.class.path", ""), Program.class.getName()));
        Process jvm = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (BufferedReader output = jvm.inputReader()) {
            List<String> lines = output.lines().toList();
            assertThat(jvm.waitFor()).as("%s", lines).isZero();
            return lines;
        }
    }

    /** Runs the timer until it has stopped itself, or has caused several cycles. */
    static final class Program {
        /** A concurrent cycle has three pauses. */
        private static final int PAUSES = 9;

        private static final Duration PATIENCE = Duration.ofMinutes(1);

        private Program() {}

        static void main() {
            try (PeriodicGc gc = new PeriodicGc()) {
                gc.start(Duration.ofMillis(10), () -> 0);
                Await.until("the timer stops or collects", PATIENCE, () -> gc.isStopped() || pauses() >= PAUSES);
            }
        }

        private static long pauses() {
            return ManagementFactory.getGarbageCollectorMXBeans().stream()
                    .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                    .sum();
        }
    }
}
