package dev.paxoskv.node.cli.usage;

import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports invalid arguments in two lines: the cause, and where to find the help. */
public final class UsageErrors implements IParameterExceptionHandler {
    /** Options of etcdctl and curl that have another name here. */
    private static final Map<String, String> FOREIGN = Map.of(
            "-w", "--output",
            "--write-out", "--output",
            "--command-timeout", "--timeout",
            "--dial-timeout", "--timeout",
            "-u", "--user",
            "--username", "--user",
            "--url", "--endpoints",
            "--server", "--endpoints",
            "--recurse", "--prefix");

    private final Console console;

    public UsageErrors(Console console) {
        this.console = console;
    }

    @Override
    public int handleParseException(ParameterException problem, String[] arguments) {
        CommandSpec command = problem.getCommandLine().getCommandSpec();
        String message = problem instanceof UnmatchedArgumentException unmatched && unmatched.isUnknownOption()
                ? unknownOption(command, unmatched.getUnmatched().getFirst())
                : problem.getMessage();
        console.err().println("paxoskv: " + message);
        console.err().println("Try '" + command.qualifiedName() + " --help'.");
        return ExitCode.USAGE;
    }

    private static String unknownOption(CommandSpec command, String argument) {
        String option = argument.split("=", 2)[0]; // the value may be a password
        Set<String> names = new LinkedHashSet<>();
        command.options().stream()
                .filter(known -> !known.hidden())
                .forEach(known -> names.addAll(List.of(known.names())));
        if (!command.subcommands().isEmpty()) {
            names.addAll(CommandWords.GLOBAL_OPTIONS);
        } else if (CommandWords.GLOBAL_OPTIONS.contains(option)) {
            return "'" + command.qualifiedName() + "' has no option " + option;
        }
        names.removeIf(name -> !name.startsWith("--"));
        String foreign = FOREIGN.getOrDefault(option, "");
        return "unknown option '" + option + "'"
                + (names.contains(foreign) ? Suggestions.question(foreign) : Suggestions.of(option, names));
    }
}
