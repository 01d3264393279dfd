package dev.paxoskv.node.documentation;

import static dev.paxoskv.node.documentation.HelpMarkdown.code;
import static dev.paxoskv.node.documentation.HelpMarkdown.fenced;
import static dev.paxoskv.node.documentation.HelpMarkdown.row;
import static dev.paxoskv.node.documentation.HelpMarkdown.text;
import static java.util.Map.entry;
import static java.util.stream.Collectors.joining;

import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.main.CommandLines;
import dev.paxoskv.node.main.PaxosKv;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Renders {@code commands.md} from picocli's model of the commands. */
final class CommandsPage {
    private static final String INTRODUCTION = """
            # Commands

            This page has the help of every `paxoskv` command, which `paxoskv help COMMAND` also prints. \
            [Command line conventions](cli.md) explains what all commands share: the formats of arguments, \
            exit codes, output formats and contexts.""";

    private static final String READ_AND_WRITE = "[Read and write keys](../how-to/read-and-write.md)";
    private static final String UNDO = "[Undo a mistake](../how-to/undo-a-mistake.md)";
    private static final String LOCKS = "[Locks and leader election](../how-to/recipes.md)";
    private static final String USERS = "[Users and roles](../operations/users-and-roles.md)";
    private static final String MEMBERS = "[Add, remove or replace a node](../operations/membership.md)";
    private static final String REVISIONS = "[Revisions](../concepts/revisions.md)";
    private static final String MIGRATE = "[Migrate from etcd](../how-to/migrate-from-etcd.md)";

    /** The pages that explain when and how to use a command. The help itself has no links. */
    private static final Map<String, String> GUIDES = Map.ofEntries(
            entry("put", READ_AND_WRITE),
            entry("get", READ_AND_WRITE),
            entry("watch", "[Watch keys](../how-to/watch.md)"),
            entry("txn", "[Transactions](../how-to/transactions.md)"),
            entry("apply", "[Apply configuration from git](../how-to/configuration-from-git.md)"),
            entry("history", REVISIONS + ", " + UNDO),
            entry("diff", UNDO),
            entry("revert", UNDO + ", [Undo a kubectl delete](../how-to/undo-kubectl-delete.md)"),
            entry("erase-history", "[Erase a leaked secret](../operations/security.md#erase-a-leaked-secret)"),
            entry("compact", REVISIONS),
            entry("lease", "[Leases](../concepts/leases.md)"),
            entry("lock", LOCKS),
            entry("elect", LOCKS),
            entry("diagnose", "[First steps in an incident](../operations/failure-modes.md)"),
            entry("compare", MIGRATE),
            entry("bench", "[Benchmarking](../how-to/benchmark.md)"),
            entry("local", "[Run a local cluster](../get-started/local-cluster.md)"),
            entry("node", "[Configuration](configuration.md), [Test an application](../how-to/test-an-application.md)"),
            entry("etcd", "[etcd's flags](etcd-flags.md)"),
            entry("member", MEMBERS),
            entry("member place", "[Zones](../operations/zones.md)"),
            entry("member switchover", "[Run a second site](../operations/second-site.md)"),
            entry("follow", "[Follow a running etcd](../how-to/follow-etcd.md)"),
            entry("user", USERS),
            entry("role", USERS),
            entry("auth", USERS),
            entry("quota", "[Quotas](../operations/quotas.md)"),
            entry("class", "[Share a cluster](../how-to/share-a-cluster.md)"),
            entry("snapshot", "[Back up and restore](../operations/backup-and-restore.md)"),
            entry("snapshot get", UNDO),
            entry("snapshot export", MIGRATE),
            entry("snapshot keygen", "[Encrypt backups](../operations/encrypt-backups.md)"),
            entry("archive", "[Continuous archive](../operations/archive.md)"),
            entry("archive restore", "[Point-in-time restore](../operations/point-in-time-restore.md)"),
            entry("recover", "[Recover from quorum loss](../operations/quorum-loss.md)"),
            entry("readmit", "[A node is excluded](../operations/node-is-out.md)"),
            entry("log", "[Inspect the log](../operations/inspect-the-log.md)"),
            entry("context", "[Contexts](cli.md#contexts)"));

    private static final int SYNOPSIS_WIDTH = 80;

    private final List<String> blocks = new ArrayList<>();

    private CommandsPage() {}

    /** Returns all commands that the help shows, each before its subcommands. */
    static List<CommandSpec> commands() {
        return below(PaxosKv.commandLine(Console.ofProcess()).getCommandSpec()).toList();
    }

    static String render() {
        CommandsPage page = new CommandsPage();
        List<CommandSpec> commands = commands();
        page.blocks.add(INTRODUCTION);
        page.addIndex(commands.stream().filter(CommandsPage::isTopLevel).toList());
        page.addConnectionOptions();
        commands.forEach(page::addCommand);
        page.addDecoding();
        return String.join("\n\n", page.blocks);
    }

    private static Stream<CommandSpec> below(CommandSpec parent) {
        return children(parent).stream().flatMap(command -> Stream.concat(Stream.of(command), below(command)));
    }

    private static List<CommandSpec> children(CommandSpec parent) {
        return parent.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden())
                .toList();
    }

    private static boolean isTopLevel(CommandSpec command) {
        return !name(command).contains(" ");
    }

    private static String name(CommandSpec command) {
        return command.qualifiedName().substring("paxoskv ".length());
    }

    private static String description(CommandSpec command) {
        return text(String.join(" ", command.usageMessage().description()));
    }

    private void addIndex(List<CommandSpec> commands) {
        addTable(
                "command",
                commands.stream()
                        .map(command -> row(
                                "[%s](#%s)"
                                        .formatted(
                                                code(name(command)),
                                                command.qualifiedName().replace(' ', '-')),
                                description(command)))
                        .toList());
    }

    private void addConnectionOptions() {
        CommandSpec topic = CommandLines.helpTopic("connection").getCommandSpec();
        blocks.add("## Connection options");
        blocks.add(description(topic) + " You can put them before or after the command.");
        addTable("option", topic.options().stream().map(CommandsPage::option).toList());
    }

    private void addDecoding() {
        CommandSpec topic = CommandLines.helpTopic("decode").getCommandSpec();
        blocks.add("## Decode Kubernetes objects");
        blocks.add(fenced(topic.usageMessage().customSynopsis()[0]));
        blocks.add(description(topic));
        blocks.addAll(HelpMarkdown.blocks(topic.usageMessage().footer()));
    }

    private void addCommand(CommandSpec command) {
        blocks.add((isTopLevel(command) ? "## " : "### ") + command.qualifiedName());
        blocks.add(fenced(synopsis(command)));
        blocks.add(description(command));
        List<String> footer = HelpMarkdown.blocks(command.usageMessage().footer());
        List<String> details =
                footer.stream().takeWhile(block -> !block.matches("Examples?:")).toList();
        blocks.addAll(details);
        addIndex(children(command));
        addTable(
                "argument",
                Stream.concat(
                                command.positionalParameters().stream().map(CommandsPage::parameter),
                                ownOptions(command).stream().map(CommandsPage::option))
                        .toList());
        addSharedOptions(command);
        blocks.addAll(footer.subList(details.size(), footer.size()));
        if (GUIDES.containsKey(name(command))) {
            blocks.add("See also: " + GUIDES.get(name(command)) + ".");
        }
    }

    private void addSharedOptions(CommandSpec command) {
        List<String> shared = new ArrayList<>();
        if (!optionsOf(command, EndpointOptions.class).isEmpty()) {
            shared.add("the [connection options](#connection-options)");
        }
        if (command.options().stream().anyMatch(CommandsPage::isOutputFormat)) {
            shared.add("[`-o FORMAT`](cli.md#output)");
        }
        if (!shared.isEmpty()) {
            blocks.add("The command accepts " + String.join(" and ", shared) + ".");
        }
    }

    private void addTable(String subject, List<String> rows) {
        if (!rows.isEmpty()) {
            blocks.add(row(subject, "description") + "\n|---|---|\n" + String.join("\n", rows));
        }
    }

    private static String synopsis(CommandSpec command) {
        String[] custom = command.usageMessage().customSynopsis();
        if (custom.length > 0) {
            // further forms are indented for the heading "Usage: "
            return Arrays.stream(custom)
                    .map(line -> line.replaceFirst("^ {7}", ""))
                    .collect(joining("\n"));
        }
        if (!command.subcommands().isEmpty()) {
            return command.qualifiedName() + " COMMAND";
        }
        List<String> words = new ArrayList<>();
        if (command.options().stream().anyMatch(option -> !option.usageHelp())) {
            words.add("[OPTION...]");
        }
        for (PositionalParamSpec parameter : command.positionalParameters()) {
            String label = parameter.paramLabel() + (parameter.isMultiValue() ? "..." : "");
            words.add(parameter.arity().min() > 0 ? label : "[" + label + "]");
        }
        ownOptions(command).stream()
                .filter(CommandsPage::isRequired)
                .forEach(option -> words.add(option.names()[0] + value(option)));
        StringBuilder synopsis = new StringBuilder(command.qualifiedName());
        for (String word : words) {
            boolean fits = synopsis.length() - synopsis.lastIndexOf("\n") + word.length() <= SYNOPSIS_WIDTH;
            synopsis.append(fits ? " " : "\n  ").append(word);
        }
        return synopsis.toString();
    }

    /** The required options come first, and the others in alphabetical order. */
    private static List<OptionSpec> ownOptions(CommandSpec command) {
        List<OptionSpec> connection = optionsOf(command, EndpointOptions.class);
        return command.options().stream()
                .filter(option -> !option.hidden() && !option.usageHelp())
                .filter(option -> !connection.contains(option) && !isOutputFormat(option))
                .sorted(Comparator.comparing((OptionSpec option) -> !isRequired(option))
                        .thenComparing(OptionSpec::longestName))
                .toList();
    }

    private static List<OptionSpec> optionsOf(CommandSpec command, Class<?> mixinType) {
        return command.mixins().values().stream()
                .filter(mixin -> mixinType.isInstance(mixin.userObject()))
                .flatMap(mixin -> mixin.options().stream())
                .toList();
    }

    private static boolean isOutputFormat(OptionSpec option) {
        return option.type() == Output.Format.class;
    }

    private static boolean isRequired(OptionSpec option) {
        return option.required() && option.group() == null;
    }

    private static String parameter(PositionalParamSpec parameter) {
        return row(code(parameter.paramLabel()), explanation(parameter));
    }

    private static String option(OptionSpec option) {
        Stream<String> names = Arrays.stream(option.names()).map(name -> name + value(option));
        if (option.negatable()) {
            names = Stream.concat(
                    names, Stream.of("--no-" + option.longestName().substring("--".length())));
        }
        return row(names.map(HelpMarkdown::code).collect(joining(", ")), explanation(option));
    }

    private static String value(OptionSpec option) {
        if (option.arity().max() == 0) {
            return "";
        }
        String label = option.paramLabel() + (option.splitRegex().isEmpty() ? "" : "[," + option.paramLabel() + "...]");
        return option.arity().min() == 0 ? "[=" + label + "]" : "=" + label;
    }

    private static String explanation(ArgSpec argument) {
        return text(String.join(" ", argument.description()).replace("%%", "%"));
    }
}
