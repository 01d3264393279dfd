package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.main.CommandLineProcess;
import dev.paxoskv.node.main.CommandLineRun;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Brings back a million deleted keys with a command that has a heap of 32 MiB, and that is killed on the way. The history
 * is compacted before it resumes. {@code -Dpaxoskv.keys=20000} uses fewer keys.
 */
@Timeout(1800)
@Tag("full")
class LargeRevertIT {
    private static final int KEYS = Integer.getInteger("paxoskv.keys", 1_000_000);

    @TempDir
    Path directory;

    private String endpoint = "";

    @Test
    void revertsMoreKeysThanFitIntoMemory() throws Exception {
        try (TestCluster cluster = new TestCluster(1, directory)) {
            cluster.member(0).process().with("PAXOSKV_REQUEST_TIMEOUT", "5m"); // one request deletes all keys
            Member node = cluster.start().member(0);
            endpoint = node.ports().host() + ":" + node.ports().http();
            Path keys = writeKeys();
            run("import", keys.toString());
            String good = run("put", "mark", "1", "-o", "raw").strip();
            run("del", "--prefix", "big/");

            Process first = start("revert", "--prefix", "big/", "--to", good, "--yes");
            try {
                while (first.isAlive() && node.grpc().count("big/") == 0) {
                    var _ = first.waitFor(Duration.ofMillis(20));
                }
            } finally {
                first.destroyForcibly().waitFor();
            }
            assertThat(node.grpc().count("big/")).as(log()).isBetween(1L, KEYS - 1L);
            run("compact", run("put", "mark", "2", "-o", "raw").strip());

            long resumed = System.nanoTime();
            Process second = start("revert", "--resume", plan().toString());
            try {
                assertThat(second.waitFor()).as(log()).isZero();
            } finally {
                second.destroyForcibly();
            }
            System.out.println("The resumed revert took " + Duration.ofNanos(System.nanoTime() - resumed));
            assertThat(log()).contains("reverted " + KEYS + " keys");
            Path after = directory.resolve("after.jsonl");
            run("export", "--prefix", "big/", after.toString());
            assertThat(Files.mismatch(keys, after)).isEqualTo(-1);
        }
    }

    private Path writeKeys() throws IOException {
        Path file = directory.resolve("keys.jsonl");
        try (Writer out = Files.newBufferedWriter(file)) {
            for (int i = 0; i < KEYS; i++) {
                out.write("{\"key\":\"big/%08d\",\"value\":\"%064d\"}\n".formatted(i, i));
            }
            out.write("{\"end\":true,\"keys\":" + KEYS + "}\n");
        }
        return file;
    }

    private String[] connected(String... arguments) {
        return Stream.concat(Stream.of(arguments), Stream.of("--endpoints", endpoint, "--timeout", "5m"))
                .toArray(String[]::new);
    }

    private String run(String... arguments) {
        CommandLineRun run = CommandLineRun.of(connected(arguments));
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run.text();
    }

    private Process start(String... arguments) throws IOException {
        List<String> options = List.of("-Xmx32m", "-Djava.io.tmpdir=" + directory);
        ProcessBuilder command;
        if (NativeExecutable.isSelected()) {
            command = NativeExecutable.command(connected(arguments));
            command.environment().put("PAXOSKV_JAVA_OPTS", String.join(" ", options));
        } else {
            command = CommandLineProcess.of(connected(arguments));
            command.command().addAll(1, options);
        }
        return command.redirectErrorStream(true)
                .redirectOutput(directory.resolve("revert.log").toFile())
                .start();
    }

    private String log() throws IOException {
        return Files.readString(directory.resolve("revert.log"));
    }

    private Path plan() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".plan"))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
