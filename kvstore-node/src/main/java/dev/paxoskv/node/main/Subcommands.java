package dev.paxoskv.node.main;

import dev.paxoskv.node.cli.archive.ArchiveCommand;
import dev.paxoskv.node.cli.bench.BenchCommand;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.compare.CompareCommand;
import dev.paxoskv.node.cli.context.ContextCommand;
import dev.paxoskv.node.cli.follow.FollowCommand;
import dev.paxoskv.node.cli.insight.DiagnoseCommand;
import dev.paxoskv.node.cli.insight.HoldersCommand;
import dev.paxoskv.node.cli.insight.TopCommand;
import dev.paxoskv.node.cli.insight.WhoamiCommand;
import dev.paxoskv.node.cli.keys.CompactCommand;
import dev.paxoskv.node.cli.keys.DelCommand;
import dev.paxoskv.node.cli.keys.ExportCommand;
import dev.paxoskv.node.cli.keys.GetCommand;
import dev.paxoskv.node.cli.keys.HistoryCommand;
import dev.paxoskv.node.cli.keys.ImportCommand;
import dev.paxoskv.node.cli.keys.KeysCommand;
import dev.paxoskv.node.cli.keys.PutCommand;
import dev.paxoskv.node.cli.keys.SearchCommand;
import dev.paxoskv.node.cli.keys.SnapshotGetCommand;
import dev.paxoskv.node.cli.keys.TxnCommand;
import dev.paxoskv.node.cli.keys.WatchCommand;
import dev.paxoskv.node.cli.leases.ElectCommand;
import dev.paxoskv.node.cli.leases.LeaseCommand;
import dev.paxoskv.node.cli.leases.LockCommand;
import dev.paxoskv.node.cli.log.LogCommand;
import dev.paxoskv.node.cli.members.HealthCommand;
import dev.paxoskv.node.cli.members.LeaderCommand;
import dev.paxoskv.node.cli.members.MemberCommand;
import dev.paxoskv.node.cli.members.StatusCommand;
import dev.paxoskv.node.cli.recovery.ReadmitCommand;
import dev.paxoskv.node.cli.recovery.RecoverCommand;
import dev.paxoskv.node.cli.setup.SetupCommand;
import dev.paxoskv.node.cli.shell.Commands;
import dev.paxoskv.node.cli.shell.CompleteCommand;
import dev.paxoskv.node.cli.shell.CompletionCommand;
import dev.paxoskv.node.cli.shell.ShellCommand;
import dev.paxoskv.node.cli.snapshot.SnapshotCommand;
import dev.paxoskv.node.cli.undo.ApplyCommand;
import dev.paxoskv.node.cli.undo.DiffCommand;
import dev.paxoskv.node.cli.undo.EraseHistoryCommand;
import dev.paxoskv.node.cli.undo.RevertCommand;
import dev.paxoskv.node.cli.users.AuthCommand;
import dev.paxoskv.node.cli.users.ClassCommand;
import dev.paxoskv.node.cli.users.LoginCommand;
import dev.paxoskv.node.cli.users.QuotaCommand;
import dev.paxoskv.node.cli.users.RoleCommand;
import dev.paxoskv.node.cli.users.UserCommand;
import dev.paxoskv.node.main.etcd.EtcdCommand;
import dev.paxoskv.node.main.node.LocalCommand;
import dev.paxoskv.node.main.node.NodeCommand;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/**
 * The subcommands of {@code paxoskv}, by name. Each is created on demand: reading the annotations of all of them takes
 * longer than most commands run.
 */
final class Subcommands {
    private static final String COMPLETE = "complete";

    /** A heading of the help, with its commands. */
    private record Task(String heading, List<String> names) {}

    private static final List<Task> TASKS = List.of(
            new Task(
                    "Read and write keys",
                    List.of("put", "get", "del", "keys", "search", "watch", "txn", "export", "import", "apply")),
            new Task("View history and undo", List.of("history", "diff", "revert", "compact", "erase-history")),
            new Task("Coordinate programs", List.of("lease", "lock", "elect", "holders")),
            new Task("Check a cluster", List.of("status", "health", "diagnose", "top", "compare", "bench")),
            new Task("Run a cluster", List.of("local", "setup", "node", "etcd", "member", "leader", "follow")),
            new Task("Control access and load", List.of("user", "role", "auth", "login", "whoami", "quota", "class")),
            new Task("Back up and repair", List.of("snapshot", "archive", "recover", "readmit", "log")),
            new Task("Use this command line", List.of("context", "shell", "completion", "help", "version")));

    /** In the order of the help. */
    static final List<String> NAMES = allNames();

    /** All commands, on the streams of the command that runs them. */
    private record AllCommands(Console console) implements Commands {
        @Override
        public List<String> names() {
            return NAMES.stream().filter(name -> !name.equals(COMPLETE)).toList();
        }

        @Override
        public CommandLine create(List<String> words) {
            return PaxosKv.commandLine(console, words.toArray(String[]::new));
        }
    }

    private Subcommands() {}

    private static List<String> allNames() {
        List<String> names = new ArrayList<>();
        for (Task task : TASKS) {
            names.addAll(task.names());
        }
        names.add(COMPLETE);
        return List.copyOf(names);
    }

    /** Returns the list of commands for the help. */
    static String byTask(CommandLine.Help help) {
        StringBuilder text = new StringBuilder();
        for (Task task : TASKS) {
            Map<String, CommandLine.Help> commands = new LinkedHashMap<>(help.subcommands());
            commands.values()
                    .removeIf(command ->
                            !task.names().contains(command.commandSpec().name()));
            text.append(help.createHeading("%n" + task.heading() + ":%n")).append(help.commandList(commands));
        }
        return text.toString();
    }

    /** Returns a command, or a {@link CommandLine} with subcommands. */
    static Object create(String name, Console console) {
        return switch (name) {
            case "put" -> new PutCommand(console);
            case "get" -> new GetCommand(console);
            case "del" -> new DelCommand(console);
            case "keys" -> new KeysCommand(console);
            case "search" -> new SearchCommand(console);
            case "watch" -> new WatchCommand(console);
            case "history" -> new HistoryCommand(console);
            case "txn" -> new TxnCommand(console);
            case "compact" -> new CompactCommand(console);
            case "export" -> new ExportCommand(console);
            case "import" -> new ImportCommand(console);
            case "apply" -> new ApplyCommand(console);
            case "diff" -> new DiffCommand(console);
            case "revert" -> new RevertCommand(console);
            case "erase-history" -> new EraseHistoryCommand(console);
            case "lease" -> new LeaseCommand(console);
            case "lock" -> new LockCommand(console);
            case "elect" -> new ElectCommand(console);
            case "holders" -> new HoldersCommand(console);
            case "status" -> new StatusCommand(console);
            case "health" -> new HealthCommand(console);
            case "diagnose" -> new DiagnoseCommand(console);
            case "top" -> new TopCommand(console);
            case "compare" -> new CompareCommand(console);
            case "member" -> MemberCommand.commandLine(console);
            case "leader" -> LeaderCommand.commandLine(console);
            case "follow" -> FollowCommand.commandLine(console);
            case "user" -> new UserCommand(console);
            case "role" -> new RoleCommand(console);
            case "quota" -> new QuotaCommand(console);
            case "class" -> new ClassCommand(console);
            case "auth" -> new AuthCommand(console);
            case "login" -> new LoginCommand(console);
            case "whoami" -> new WhoamiCommand(console);
            case "context" -> ContextCommand.commandLine(console);
            case "bench" -> new BenchCommand(console);
            case "node" -> new NodeCommand();
            case "etcd" -> EtcdCommand.commandLine(console, PaxosKv.VERSION);
            case "local" -> new LocalCommand(console);
            case "setup" -> SetupCommand.commandLine(console);
            case "log" -> LogCommand.commandLine(console);
            case "snapshot" -> SnapshotCommand.commandLine(console).addSubcommand(new SnapshotGetCommand(console));
            case "archive" -> ArchiveCommand.commandLine(console);
            case "recover" -> new RecoverCommand(console);
            case "readmit" -> new ReadmitCommand(console);
            case "shell" -> new ShellCommand(console, AllCommands::new);
            case "completion" -> new CompletionCommand(console);
            case "help" -> new HelpCommand(new AllCommands(console));
            case "version" -> new VersionCommand(console);
            case COMPLETE -> new CompleteCommand(console, new AllCommands(console));
            default -> throw new IllegalArgumentException("no such command: " + name);
        };
    }
}
