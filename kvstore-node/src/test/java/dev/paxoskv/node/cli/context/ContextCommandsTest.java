package dev.paxoskv.node.cli.context;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineProcess;
import dev.paxoskv.node.main.CommandLineRun;
import java.io.Writer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContextCommandsTest {
    @TempDir
    Path directory;

    /** The shell runs all commands in one process. Its environment says where the contexts are. */
    @Test
    void contextsAreSetUsedListedAndDeleted() throws Exception {
        ProcessBuilder shell = CommandLineProcess.of("shell").redirectErrorStream(true);
        shell.environment().keySet().removeIf(name -> name.startsWith("PAXOSKV_"));
        shell.environment().put("XDG_CONFIG_HOME", directory.toString());
        Process process = shell.start();
        try (Writer commands = process.outputWriter()) {
            commands.write("""
                    context set test --endpoints http://test:1 --user alice
                    context set prod --endpoints http://prod:1 --token very-secret
                    context use prod
                    context list -o raw
                    context list -o json
                    context delete test
                    context list -o raw
                    """);
        }

        assertThat(process.inputReader().readAllAsString()).isEqualTo("""
                saved context test (current)
                saved context prod
                the current context is prod
                prod\tyes\thttp://prod:1\t-\t-\t-\t-
                test\tno\thttp://test:1\talice\t-\t-\t-
                [{"name":"prod","current":true,"endpoints":"http://prod:1"},\
                {"name":"test","current":false,"endpoints":"http://test:1","user":"alice"}]
                deleted context test
                prod\tyes\thttp://prod:1\t-\t-\t-\t-
                """);
        assertThat(process.waitFor()).isEqualTo(ExitCode.OK);
    }

    @Test
    void passwordsAreNotStored() {
        CommandLineRun run = CommandLineRun.of("context", "set", "test", "--user", "alice:secret");

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.errors()).contains("passwords are not stored");
    }
}
