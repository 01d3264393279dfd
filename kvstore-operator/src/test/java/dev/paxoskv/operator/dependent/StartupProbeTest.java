package dev.paxoskv.operator.dependent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the script of the probe with a table of sockets, and a {@code sleep} that only counts. */
@DisabledOnOs(OS.WINDOWS)
class StartupProbeTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "0FA0, 0A, ready, 0, 0",
        "0FA0, 0A,      , 0, 0", // started without the launcher
        "0FA0, 0A, ''   , 0, 60", // still catching up
        "0FA0, 01, ready, 1, 60", // a connection, not a listener
        "1388, 0A, ready, 1, 60"
    })
    void waitsUntilTheMemberIsReady(String port, String state, String ready, int exitCode, int pauses)
            throws IOException, InterruptedException {
        Path file = directory.resolve("ready");
        if (ready != null) {
            Files.writeString(file, ready);
        }
        Path table = Files.writeString(directory.resolve("tcp6"), """
              sl  local_address remote_address st tx_queue rx_queue
               0: 00000000000000000000000000000000:%s 00000000000000000000000000000000:0000 %s 00000000:00000000
            """.formatted(port, state));
        List<String> command = new ArrayList<>(StartupProbe.build().getExec().getCommand());
        command.set(2, "sleep() { echo pause; }\n" + command.get(2));
        command.set(command.indexOf(StartupProbe.READY_FILE), file.toString());
        command.set(
                command.indexOf("/proc/net/tcp"), directory.resolve("missing").toString());
        command.set(command.indexOf("/proc/net/tcp6"), table.toString());

        Process probe = new ProcessBuilder(command).redirectErrorStream(true).start();

        assertThat(probe.inputReader().lines().filter("pause"::equals)).hasSize(pauses);
        assertThat(probe.waitFor()).isEqualTo(exitCode);
    }
}
