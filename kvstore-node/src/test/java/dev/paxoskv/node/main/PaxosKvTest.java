package dev.paxoskv.node.main;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class PaxosKvTest {

    @Test
    void everyCommandHasHelp() {
        CommandLine top = PaxosKv.commandLine(Console.ofProcess());

        assertThat(top.getSubcommands().keySet()).contains("put", "get", "del", "keys", "status", "bench");
        for (String command : top.getSubcommands().keySet()) {
            CommandLineRun help = CommandLineRun.of(command, "--help");
            assertThat(help.exitCode()).as(command).isEqualTo(ExitCode.OK);
            assertThat(help.text()).startsWith("Usage: paxoskv " + command).doesNotContain("${");
        }
    }

    @Test
    void theHelpListsCommandsAndExitCodes() {
        CommandLineRun help = CommandLineRun.of("--help");

        assertThat(help.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(help.text())
                .contains("put", "status", "3   the key or member does not exist", "5   no endpoint could serve");
        assertThat(CommandLineRun.of("--version").text()).startsWith("paxoskv ");
    }

    @Test
    void theHelpListsEachCommandOnceBelowItsTask() {
        String help = CommandLineRun.of("--help").text();

        assertThat(help).containsSubsequence("keys:\n  put ", "undo:\n", "\n  revert ", "programs:\n", "\n  lock ");
        assertThat(Subcommands.NAMES)
                .filteredOn(name -> !name.equals("complete"))
                .allSatisfy(name -> assertThat(help).containsOnlyOnce("\n  " + name + " "));
        assertThat(CommandLineRun.of("member", "--help").text()).contains("Commands:", "\n  promote ");
    }

    @Test
    void saysHowToChooseALargerHeap() {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        PrintStream err = new PrintStream(errors, true, UTF_8);
        Console console = new Console(InputStream.nullInputStream(), err, err);

        int exitCode = PaxosKv.execute(new CommandLine(new TooLargeCommand()), console);

        assertThat(exitCode).isEqualTo(ExitCode.ERROR);
        assertThat(errors.toString(UTF_8)).contains("heap is too small", "PAXOSKV_JAVA_OPTS=-Xmx");
    }

    @CommandLine.Command
    private static final class TooLargeCommand implements Runnable {
        @Override
        public void run() {
            throw new OutOfMemoryError("Java heap space");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "frob",
                "get",
                "get a b",
                "get a --frob",
                "get a --timeout 0",
                "get a --timeout soon",
                "get a --revision x",
                "get a --consistency none",
                "get a -o xml",
                "get a --endpoints ftp://localhost",
                "get a --endpoints http://",
                "put a",
                "put a b --file /dev/null",
                "put a b --if-absent --if-revision 3",
                "del a --dry-run",
                "keys --limit 0",
                "bench --clients 0",
                "bench --clients 20001",
                "bench --seconds 0",
                "bench --warmup -1",
                "bench --value-size 2000000",
                "bench --keys 0",
                "bench --rate -1",
                "bench --connections 0",
                "bench --io-threads 0",
                "bench --timeout 0",
                "bench --operations -1",
                "bench --workload frob",
                "bench --target frob",
                "bench --endpoints localhost",
                "bench --endpoints localhost:70000",
            })
    void reportsInvalidUsageInOneLine(String arguments) {
        CommandLineRun run = CommandLineRun.of(arguments.isEmpty() ? new String[0] : arguments.split(" ", -1));

        assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.USAGE);
        assertThat(run.output()).isEmpty();
        assertThat(run.errors())
                .startsWith("paxoskv: ")
                .hasLineCount(run.errors().contains("Try '") ? 2 : 1);
    }

    @Test
    void rejectsArgumentsThatJavaCouldNotDecode() {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        Console console = new Console(InputStream.nullInputStream(), System.out, new PrintStream(errors, true, UTF_8));

        assertThat(PaxosKv.run(console, "put", "k", "Zo\ufffd\ufffd")).isEqualTo(ExitCode.USAGE);
        assertThat(errors.toString(UTF_8)).contains("LC_ALL=C.UTF-8");
    }

    @Test
    void noColorTurnsOffTheColorsOfTheHelp() throws Exception {
        ProcessBuilder help = CommandLineProcess.of("get", "--help");
        help.environment().remove("NO_COLOR");
        help.environment().put("CLICOLOR_FORCE", "1");
        assertThat(help.start().inputReader().readAllAsString()).contains("\u001b[");

        help.environment().put("NO_COLOR", "1");
        assertThat(help.start().inputReader().readAllAsString())
                .startsWith("Usage: paxoskv get")
                .doesNotContain("\u001b");
    }

    @Test
    void rejectsEmptyKey() {
        for (String command : new String[] {"get", "del"}) {
            assertThat(CommandLineRun.of(command, "").exitCode()).isEqualTo(ExitCode.USAGE);
        }
        assertThat(CommandLineRun.of("put", "", "v").errors()).contains("key must not be empty");
    }

    @Test
    void theVersionTakesTheFormatButIgnoresTheConnection() {
        assertThat(CommandLineRun.of("--user", "-ops", "-o", "raw", "--timeout=1", "version")
                        .text())
                .isEqualTo(PaxosKv.VERSION + "\n");
    }
}
