package dev.paxoskv.node.cli.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The failures of stores and their options end a command with the documented exit codes. */
class StoresTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"https, --cacert", "http, --token-file"})
    void missingFileIsWrongUsage(String scheme, String option) throws IOException {
        CommandLineRun run = statusOfSilentStore(scheme, option + "=" + directory.resolve("absent"));

        assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.USAGE);
        assertThat(run.errors()).contains("absent");
    }

    @Test
    void silentStoreIsUnavailable() throws IOException {
        CommandLineRun run = statusOfSilentStore("http", "--timeout=100ms");

        assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.errors()).contains("no answer in time");
    }

    private static CommandLineRun statusOfSilentStore(String scheme, String option) throws IOException {
        try (ServerSocket store = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return CommandLineRun.of(
                    "follow", "status", "--endpoints=" + scheme + "://127.0.0.1:" + store.getLocalPort(), option);
        }
    }
}
