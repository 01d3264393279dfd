package dev.paxoskv.node.main;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.usage.CommandWords;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Rules that hold for every command. */
class CommandTreeTest {
    private static final Set<String> WITHOUT_RESULT = Set.of(
            // servers, which print a log
            "node",
            "etcd",
            "local",
            "archive run",
            // shells and their scripts, and the help
            "shell",
            "completion",
            "complete",
            "help",
            // writes the file that import reads, which is JSON
            "export");

    private static Stream<CommandSpec> below(CommandLine command) {
        return command.getSubcommands().isEmpty()
                ? Stream.of(command.getCommandSpec())
                : command.getSubcommands().values().stream().distinct().flatMap(CommandTreeTest::below);
    }

    private static List<CommandSpec> commands() {
        return below(PaxosKv.commandLine(Console.ofProcess())).toList();
    }

    private static String name(CommandSpec command) {
        return command.qualifiedName().substring("paxoskv ".length());
    }

    private static boolean hasFormats(CommandSpec command) {
        OptionSpec option = command.findOption('o');
        return option != null && option.type() == Output.Format.class;
    }

    private static String synopsis(CommandSpec command) {
        return command.commandLine().getHelp().synopsis(0);
    }

    @Test
    void everyCommandWithAResultHasOutputFormats() {
        assertThat(commands().stream().filter(command -> !hasFormats(command)).map(CommandTreeTest::name))
                .containsExactlyInAnyOrderElementsOf(WITHOUT_RESULT);
    }

    @Test
    void theHelpOfACommandOnlyNamesTheConnectionOptions() {
        assertThat(commands())
                .filteredOn(command -> EndpointOptions.of(command.commandLine()).isPresent())
                .hasSizeGreaterThan(50)
                .allSatisfy(command -> assertThat(command.commandLine().getUsageMessage(CommandLine.Help.Ansi.OFF))
                        .contains("paxoskv help connection", "--endpoints", "--token-file", "--help")
                        .doesNotContain("--token-file=", "--cacert="));
    }

    @Test
    void oneHelpExplainsTheConnectionOptions() {
        CommandLineRun help = CommandLineRun.of("help", "connection");

        assertThat(help.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(CommandWords.GLOBAL_OPTIONS)
                .filteredOn(name -> !Set.of("-o", "--output").contains(name))
                .allSatisfy(name -> assertThat(help.text()).contains(name + "="));
        assertThat(CommandLineRun.of("--help").text()).contains("paxoskv help connection");
    }

    @Test
    void oneHelpExplainsDecoding() {
        assertThat(CommandLineRun.of("get", "--help").text()).containsIgnoringWhitespaces("paxoskv help decode");
        assertThat(CommandLineRun.of("help", "decode").text()).contains("--show-secrets", "not_decoded");
    }

    @Test
    void theHelpWrapsParagraphsButNotExamples() {
        assertThat(CommandLineRun.of("follow", "cutover", "--help").text().lines())
                .anyMatch(line -> line.contains("--switch 'paxoskv-switch-haproxy") && line.endsWith("/etcd'"))
                .filteredOn(line -> !line.startsWith("  "))
                .allMatch(line -> line.length() <= 80);
    }

    @Test
    void optionsThatOnlyShareANameWithThemAreExplained() {
        assertThat(CommandLineRun.of("bench", "--help").text()).contains("--endpoints=", "--cacert=");
        assertThat(CommandLineRun.of("context", "set", "--help").text()).contains("--endpoints=", "--cacert=");
    }

    /** Some commands have their own synopsis, because they need one of several options. */
    @Test
    void aSynopsisHasOnlyExistingOptionsAndShowsTheRequiredOnes() {
        for (CommandSpec command : commands()) {
            if (name(command).equals("etcd")) {
                continue; // it parses its flags itself
            }
            String synopsis = synopsis(command);
            assertThat(Pattern.compile("--[a-z][a-z0-9-]+").matcher(synopsis).results())
                    .allMatch(option -> command.findOption(option.group()) != null, name(command));
            assertThat(command.options())
                    .filteredOn(option -> option.required() && option.group() == null)
                    .allSatisfy(option ->
                            assertThat(synopsis).containsPattern("\\s(" + String.join("|", option.names()) + ")="));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"snapshot restore", "archive restore", "follow restore"})
    void aRestoreRequiresTheNameAndTheAddresses(String command) {
        assertThat(CommandLineRun.of((command + " --help").split(" ", -1)).text())
                .contains("--name=NAME", "--grpc=HOST:PORT")
                .doesNotContain("[--name", "[--peer", "[--http", "[--grpc");
    }

    @Test
    void aRecoveryDoesNotRequireThem() {
        assertThat(CommandLines.parse("recover", "--data-dir", "data", "--dry-run")
                        .errors())
                .isEmpty();
    }

    @Test
    void theHelpDoesNotPromiseThatExitCode4ChangesNothing() {
        assertThat(CommandLineRun.of("--help").text()).contains("\"failure\"").doesNotContain("nothing was changed");
    }
}
