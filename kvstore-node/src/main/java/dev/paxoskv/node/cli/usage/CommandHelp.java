package dev.paxoskv.node.cli.usage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi.Text;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The help of a command. It only names the connection options, which {@code paxoskv help connection} explains.
 *
 * <p>The manual's page of commands is generated from the same texts, so a footer has a fixed form. Each line is a
 * paragraph, an item of a list (after "- "), or an example (indented by two spaces). Literals are in single quotes.
 */
public final class CommandHelp extends CommandLine.Help {
    private static final int NAMES_PER_LINE = 6;

    private final List<OptionSpec> connection;

    /** Creates the help of a command, whose connection options are those of its mixin of this type. */
    public CommandHelp(CommandSpec command, ColorScheme colors, Class<?> connectionMixin) {
        super(command, colors);
        connection = command.mixins().values().stream()
                .filter(mixin -> connectionMixin.isInstance(mixin.userObject()))
                .flatMap(mixin -> mixin.options().stream())
                .toList();
    }

    @Override
    protected Text createDetailedSynopsisOptionsText(
            Collection<ArgSpec> done, Comparator<OptionSpec> order, boolean clustersFlags) {
        return createDetailedSynopsisOptionsText(done, ownOptions(), order, clustersFlags);
    }

    @Override
    public String optionList() {
        if (connection.isEmpty()) {
            return super.optionList();
        }
        String names = connection.stream()
                .map(OptionSpec::longestName)
                .gather(Gatherers.windowFixed(NAMES_PER_LINE))
                .map(line -> "  " + String.join(" ", line) + "%n")
                .collect(Collectors.joining());
        return optionListExcludingGroups(ownOptions())
                + optionListGroupSections()
                + createHeading("%nConnection options (see 'paxoskv help connection'):%n" + names);
    }

    /** Breaks lines only at spaces, and never in an example, so that users can copy commands and names. */
    @Override
    public String footer(Object... parameters) {
        String footer = String.join("\n", commandSpec().usageMessage().footer());
        if (footer.isEmpty()) {
            return "";
        }
        return footer.lines()
                .dropWhile(String::isEmpty)
                .flatMap(line -> line.startsWith("  ") ? Stream.of(line) : wrapped(line))
                .collect(Collectors.joining(System.lineSeparator(), System.lineSeparator(), System.lineSeparator()));
    }

    private Stream<String> wrapped(String paragraph) {
        int width = commandSpec().usageMessage().width();
        String indent = paragraph.startsWith("- ") ? "  " : "";
        List<String> lines = new ArrayList<>();
        String rest = paragraph;
        while (rest.length() > width) {
            int end = rest.lastIndexOf(' ', width);
            if (end <= indent.length()) {
                break;
            }
            lines.add(rest.substring(0, end));
            rest = indent + rest.substring(end + 1);
        }
        lines.add(rest);
        return lines.stream();
    }

    private List<OptionSpec> ownOptions() {
        List<OptionSpec> own = new ArrayList<>(commandSpec().options());
        own.removeAll(connection);
        return own;
    }
}
