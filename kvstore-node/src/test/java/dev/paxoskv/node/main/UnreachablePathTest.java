package dev.paxoskv.node.main;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No command takes a path that it cannot look up for a missing one. Unlike permissions, a loop of links also stops root. */
class UnreachablePathTest {
    private static final String LOOP = "00000000000000ab";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "snapshot delete @/" + LOOP + "/backup",
                "snapshot status @/" + LOOP + "/backup",
                "recover --dry-run --data-dir @/" + LOOP,
                "readmit --data-dir @/" + LOOP,
                "log dump @/" + LOOP,
                "local --stop --data @/" + LOOP,
                "archive status @"
            })
    void commandFailsWithTheCause(String line, @TempDir Path directory) throws IOException {
        Path loop = Files.createSymbolicLink(directory.resolve(LOOP), Path.of(LOOP));

        CommandLineRun run = CommandLineRun.of(Stream.of(line.split(" ", -1))
                .map(word -> word.replace("@", directory.toString()))
                .toArray(String[]::new));
        Files.delete(loop);

        assertThat(run.errors()).contains("symbolic link");
        assertThat(run.exitCode()).isOne();
    }
}
