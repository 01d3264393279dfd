package dev.paxoskv.node.main;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Locations;
import dev.paxoskv.node.cli.common.OutputFailure;
import dev.paxoskv.node.cli.common.TerminalStream;
import dev.paxoskv.node.cli.usage.CommandHelp;
import dev.paxoskv.node.cli.usage.CommandWords;
import dev.paxoskv.node.cli.usage.Quantities;
import dev.paxoskv.node.cli.usage.UsageErrors;
import dev.paxoskv.node.platform.executable.NativeLauncher;
import dev.paxoskv.node.platform.memory.Build;
import dev.paxoskv.node.platform.proxy.ForwardProxy;
import dev.paxoskv.node.tools.backup.archive.LocationException;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import dev.paxoskv.node.tools.follow.FollowException;
import dev.paxoskv.node.tools.rest.OperationFailure;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.annotations.QuarkusMain;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * The main class: a command with subcommands. It starts no framework, so client commands start fast. A subcommand that runs
 * a server starts Quarkus in its {@code call} method.
 *
 * <p>A subcommand is a class with picocli annotations that takes the {@link Console} in its constructor and throws
 * {@link CommandFailure} to fail. Those that use a cluster extend {@code ClientCommand}. Add it to {@link Subcommands}.
 */
@QuarkusMain
@Command(
        name = "paxoskv",
        description = "PaxosKV: a replicated, linearizable key-value store.",
        version = "paxoskv " + PaxosKv.VERSION,
        synopsisSubcommandLabel = "COMMAND",
        commandListHeading = "",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:success",
            "1:error; the message says what to do",
            "2:invalid options; nothing was sent",
            "3:the key or member does not exist",
            "4:a condition did not hold, compare found differences, or the cluster rejected the change; txn has then run its \"failure\" operations, and revert may have reverted other keys",
            "5:no endpoint could serve the request, the outcome is unknown, or the command timed out"
        },
        footer = {
            "",
            "You can put the connection options and -o before or after the command.",
            "Aliases: ls for keys and list, set for put, rm and delete for del and remove.",
            "Run 'paxoskv help COMMAND' for details about a command.",
            "Run 'paxoskv help connection' for --endpoints, TLS and logins."
        })
@SuppressWarnings("unused") // picocli reads the fields of the options
public final class PaxosKv {
    static final String VERSION = "0.5.0";
    /** Java puts this character in the place of bytes that are invalid in the encoding of the locale. */
    private static final char UNDECODABLE = '\ufffd';

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    private boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Show the version.")
    private boolean version;

    PaxosKv() {}

    public static void main(String... args) {
        ForwardProxy.allowLogins();
        Console console = Console.ofProcess();
        int exitCode = Build.current() == Build.NATIVE ? runNative(console, args) : run(console, args);
        if (console.out().checkError() && exitCode == ExitCode.OK) {
            exitCode = reportLostOutput(console);
        }
        if (!isInDevelopmentMode(args)) {
            System.exit(exitCode);
        }
    }

    /** A reader that closes its pipe wants no more output, and no message. The result is incomplete, so it is no success. */
    private static int reportLostOutput(Console console) {
        if (!console.isPipeClosed()) {
            console.err().println("paxoskv: cannot write the output");
        }
        return ExitCode.ERROR;
    }

    private static int runNative(Console console, String... given) {
        String[] args = NativeLauncher.withImpliedCommand(given);
        try {
            NativeLauncher.prepare(CommandWords.command(List.of(args), Subcommands.NAMES));
        } catch (IllegalArgumentException invalid) {
            console.err().println("paxoskv: " + invalid.getMessage());
            return ExitCode.USAGE;
        }
        return run(Console.ofProcess(), args); // only now does it know whether it has a terminal
    }

    static int run(Console console, String... args) {
        for (String argument : args) {
            if (argument.indexOf(UNDECODABLE) >= 0) {
                console.err()
                        .println("paxoskv: cannot read the argument \"" + argument
                                + "\": use a locale with UTF-8, such as" + " LC_ALL=C.UTF-8");
                return ExitCode.USAGE;
            }
        }
        return execute(commandLine(console, args), console, args);
    }

    /** Runs a command and returns its exit code. */
    static int execute(CommandLine command, Console console, String... args) {
        try {
            return command.execute(args);
        } catch (OutOfMemoryError tooSmall) {
            console.err()
                    .println("paxoskv: the heap is too small. Choose a larger one, for example"
                            + " PAXOSKV_JAVA_OPTS=-Xmx4g");
            return ExitCode.ERROR;
        }
    }

    /** In Quarkus' development mode the process outlives a restart of the node. Client commands have no Quarkus. */
    private static boolean isInDevelopmentMode(String... args) {
        return args.length > 0 && args[0].equals("node") && LaunchMode.current() == LaunchMode.DEVELOPMENT;
    }

    /**
     * Returns the command line on the given streams, with all subcommands. {@link CommandLine#execute} runs it and returns
     * the exit code.
     */
    public static CommandLine commandLine(Console console) {
        return commandLine(console, Subcommands.NAMES);
    }

    /** Returns the command line with the subcommand that these arguments need, or with all for the help and errors. */
    static CommandLine commandLine(Console console, String... args) {
        String name = CommandWords.command(List.of(args), Subcommands.NAMES);
        return commandLine(console, name.isEmpty() ? Subcommands.NAMES : List.of(name));
    }

    private static CommandLine commandLine(Console console, List<String> subcommands) {
        CommandLine top = new CommandLine(new PaxosKv());
        subcommands.forEach(name -> top.addSubcommand(name, Subcommands.create(name, console)));
        top.setCaseInsensitiveEnumValuesAllowed(true);
        top.setExpandAtFiles(false); // @alice is a value, not a file with arguments
        top.setOut(new PrintWriter(TerminalStream.unescaped(console.out()), true, UTF_8)); // the help has colors
        top.setErr(new PrintWriter(TerminalStream.unescaped(console.err()), true, UTF_8));
        top.getCommandSpec().preprocessor(CommandWords.preprocessor());
        top.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, Subcommands::byTask);
        top.setHelpFactory((command, colors) -> new CommandHelp(command, colors, EndpointOptions.class));
        Quantities.register(top);
        Locations.register(top, console);
        top.setExecutionStrategy(new Execution(console));
        top.setParameterExceptionHandler(new UsageErrors(console));
        top.setExecutionExceptionHandler(failures(console));
        return top;
    }

    private static IExecutionExceptionHandler failures(Console console) {
        return (problem, command, parsed) -> {
            if (problem instanceof OutputFailure) {
                return reportLostOutput(console);
            }
            Exception reason = switch (problem) {
                case PaxosKvException error -> OperationFailure.of(error);
                case LocationException unusable -> CommandFailure.of(unusable);
                case StoreFailure call -> FollowException.of(call);
                default -> problem;
            };
            if (reason instanceof OperationFailure failure) {
                console.err().println("paxoskv: " + failure.getMessage());
                return ExitCode.of(failure.kind());
            }
            console.err().println("paxoskv: this is a bug in paxoskv, please report it");
            problem.printStackTrace(console.err());
            return ExitCode.ERROR;
        };
    }
}
