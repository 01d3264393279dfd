package dev.paxoskv.node.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.main.CommandLines;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;

/** Keeps the page of commands current, and the help from which it is generated complete. */
class CommandsPageTest {
    private static String footer(CommandSpec command) {
        return String.join("\n", command.usageMessage().footer());
    }

    @Test
    void thePageIsCurrent() throws IOException {
        GeneratedPage.assertCurrent("commands.md", "the help of the commands", CommandsPage.render());
    }

    @Test
    void everyCommandHasAnExample() {
        for (CommandSpec command : CommandsPage.commands()) {
            assertThat(footer(command).lines())
                    .as(command.qualifiedName())
                    .anyMatch(line -> line.startsWith("  ") && line.contains(command.qualifiedName()));
        }
    }

    @Test
    void everyArgumentHasADescription() {
        for (CommandSpec command : CommandsPage.commands()) {
            assertThat(command.args())
                    .as(command.qualifiedName())
                    .allMatch(argument -> argument.hidden() || argument.description().length > 0);
        }
    }

    @Test
    void theExamplesAreValid() {
        StringBuilder footers =
                new StringBuilder(footer(CommandLines.helpTopic("decode").getCommandSpec()));
        CommandsPage.commands().forEach(command -> footers.append('\n').append(footer(command)));
        String examples = String.join(
                "\n",
                footers.toString().lines().filter(line -> line.startsWith("  ")).toList());

        assertThat(Call.allIn(examples)).hasSizeGreaterThan(150).allSatisfy(Call::parse);
    }

    @Test
    void markupInTheHelpStaysLiteral() {
        assertThat(HelpMarkdown.row(HelpMarkdown.text("The node's <a> or * is 'x|y', '<' or {{b}}; see --dry-run.")))
                .isEqualTo("| The node's &lt;a> or \\* is `x\\|y`, `<` or {<!---->{b}}; see `--dry-run`. |");
    }
}
