package dev.paxoskv.node.platform.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cluster.NativeExecutable;
import dev.paxoskv.node.main.CommandLineProcess;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.FakeNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Java takes {@code TZ=JST} for Japan, and the C library for UTC. */
@Tag("ci")
@EnabledOnOs(OS.LINUX)
class SystemZoneTest {
    private final FakeNode node = new FakeNode();

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void rejectsALocalTimeThatDateShowsDifferently() {
        CommandLineRun run = get("JST", "2026-03-01 10:42");

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.errors()).contains("unclear time zone", "Write 2026-03-01 10:42Z");
        assertThat(node.requests()).isEmpty();
    }

    @Test
    void acceptsAnOffsetAndAZoneThatBothKnow() {
        get("JST", "2026-03-01 10:42Z");
        get("UTC", "2026-03-01 10:42");

        assertThat(node.requests()).hasSize(2).allMatch(request -> request.contains("2026-03-01T10%3A42%3A00Z"));
    }

    private CommandLineRun get(String zone, String time) {
        String[] words = {"get", "k", "--at", time, "--endpoints", node.url()};
        ProcessBuilder command =
                NativeExecutable.isSelected() ? NativeExecutable.command(words) : CommandLineProcess.of(words);
        command.environment().put("TZ", zone);
        return CommandLineRun.ofProcess(command, new byte[0]);
    }
}
