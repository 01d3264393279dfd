package dev.paxoskv.node.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Workers in Java, Python and a shell share one lock on five members, of which two at a time fail. The property
 * {@code clients.seconds} sets the duration, and {@code clients.seed} the choice of the members.
 */
@Tag("full")
class SharedLockIT {
    private static final Duration DURATION = Duration.ofSeconds(Long.getLong("clients.seconds", 600));
    private static final long SEED = Long.getLong("clients.seed", 1);

    private final Random random = new Random(SEED);

    private enum Failure {
        FROZEN,
        CUT_OFF,
        KILLED
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS) // each wait has its own limit
    void workNeverOverlapsAndNoOwnerLosesTheLock(@TempDir Path directory) throws IOException {
        Application.assumeTools();
        try (FailingCluster cluster = new FailingCluster(directory)) {
            cluster.heal();
            Files.writeString(directory.resolve("token"), cluster.token());
            String endpoints = cluster.endpoints(FailingCluster.SIZE);
            try (Application java = new Application(Application.Language.JAVA, directory, endpoints, List.of());
                    Application python = new Application(Application.Language.PYTHON, directory, endpoints, List.of());
                    Application shell = new Application(Application.Language.SHELL, directory, endpoints, List.of())) {
                System.out.println("shared lock: seed " + SEED + ", logs in " + directory);
                run(cluster, List.of(java, python, shell), directory);
            }
        }
    }

    private void run(FailingCluster cluster, List<Application> workers, Path directory) throws IOException {
        workers.forEach(worker -> worker.start("work", "running work shared"));
        workers.getFirst().await("work", "begin");
        long start = System.nanoTime();
        for (int round = 0; System.nanoTime() - start < DURATION.toNanos(); round++) {
            String fault = failTwo(cluster, round);
            awaitTurns(workers, fault);
            System.out.println("shared lock: " + fault + "; turns " + turns(workers));
            cluster.heal();
        }
        Files.createFile(directory.resolve("stop"));
        assertThat(workers).map(worker -> worker.await("work", "ended")).containsOnly("ok");
        assertOneAtATime(workers.getFirst().journal());
    }

    /** Goes through all pairs of failures. Every other round hits the leader, and every fourth the first two endpoints. */
    private String failTwo(FailingCluster cluster, int round) {
        List<Member> members = new ArrayList<>(cluster.first(round % 4 == 1 ? 2 : FailingCluster.SIZE));
        Collections.shuffle(members, random);
        Member leader = cluster.leader();
        if (round % 2 == 0) {
            Collections.swap(members, 0, members.indexOf(leader));
        }
        List<Failure> kinds = List.of(Failure.values());
        List<Failure> failures = List.of(kinds.get(round % 3), kinds.get((round + round / 3) % 3));
        List<Member> cutOff = new ArrayList<>();
        for (int index = 0; index < 2; index++) {
            switch (failures.get(index)) {
                case FROZEN -> cluster.freeze(members.get(index));
                case KILLED -> cluster.kill(members.get(index));
                case CUT_OFF -> cutOff.add(members.get(index));
            }
        }
        cluster.cutOff(cutOff);
        return members.stream().limit(2).map(Member::name).toList() + " " + failures + " with leader " + leader.name();
    }

    /** Lets a fault last for longer than the TTL, and until each worker has acquired the lock and finished a turn. */
    private static void awaitTurns(List<Application> workers, String fault) {
        long start = System.nanoTime();
        List<Integer> begun = workers.stream()
                .map(worker -> worker.events("work", "begin").size())
                .toList();
        Await.until(
                () -> "each worker has a turn after " + fault + ": " + begun + " to " + turns(workers),
                Application.PATIENCE,
                () -> {
                    assertThat(workers.getFirst().journal().stream()
                                    .filter(line -> line.contains(" lost") || line.contains(" ended")))
                            .as(fault)
                            .isEmpty();
                    return System.nanoTime() - start
                                    > Application.TTL.plusSeconds(2).toNanos()
                            && IntStream.range(0, workers.size())
                                    .allMatch(index -> turns(workers).get(index) > begun.get(index));
                });
    }

    private static List<Integer> turns(List<Application> workers) {
        return workers.stream()
                .map(worker -> worker.events("work", "end ").size())
                .toList();
    }

    /** The journal has the real order of the work, because all workers append to one file. */
    private static void assertOneAtATime(List<String> journal) {
        List<String> lines =
                journal.stream().filter(line -> !line.endsWith(" ended ok")).toList();
        assertThat(lines.size()).as("beginnings and ends").isPositive().isEven();
        long previous = 0;
        for (int index = 0; index < lines.size(); index += 2) {
            String begin = lines.get(index);
            assertThat(begin).contains(" begin ");
            assertThat(lines.get(index + 1)).isEqualTo(begin.replace(" begin ", " end "));
            long token = Long.parseLong(begin.substring(begin.lastIndexOf(' ') + 1));
            assertThat(token).as(begin).isGreaterThan(previous);
            previous = token;
        }
    }
}
