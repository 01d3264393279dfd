package dev.paxoskv.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Keeps the command line reference and the help complete. */
class CommandReferenceTest {
    private static final Path REFERENCE = Path.of("../src-docs/reference/cli.md");
    /** Its options are in the reference of the configuration. */
    private static final String NODE = "paxoskv node";

    private static List<CommandLine> commandsBelow(CommandLine parent) {
        List<CommandLine> commands = new ArrayList<>();
        for (CommandLine command : parent.getSubcommands().values()) {
            if (command.getCommandSpec().usageMessage().hidden()) {
                continue;
            }
            commands.add(command);
            commands.addAll(commandsBelow(command));
        }
        return commands;
    }

    private static List<CommandLine> commands() {
        return commandsBelow(PaxosKv.commandLine(Console.ofProcess()));
    }

    @Test
    void theReferenceNamesEveryCommandAndOption() throws IOException {
        String reference = Files.readString(REFERENCE);
        List<String> missing = new ArrayList<>();
        for (CommandLine command : commands()) {
            String name = command.getCommandSpec().qualifiedName();
            if (!reference.contains(name)) {
                missing.add(name);
            }
            for (OptionSpec option : command.getCommandSpec().options()) {
                if (!option.hidden() && !name.equals(NODE) && !reference.contains(option.longestName())) {
                    missing.add(name + " " + option.longestName());
                }
            }
        }
        assertThat(missing).as("not in %s", REFERENCE).isEmpty();
    }

    @Test
    void theHelpOfEveryCommandHasAnExample() {
        for (CommandLine command : commands()) {
            String name = command.getCommandSpec().qualifiedName();
            assertThat(command.getCommandSpec().usageMessage().footer())
                    .as(name)
                    .anyMatch(line -> line.strip().startsWith(name));
        }
    }
}
