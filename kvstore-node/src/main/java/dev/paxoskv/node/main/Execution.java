package dev.paxoskv.node.main;

import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.OutputFile;
import dev.paxoskv.node.cli.common.TextInput;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Runs the parsed command, after it has checked its arguments and given standard input to the options of the connection. */
record Execution(Console console) implements IExecutionStrategy {
    /** The labels of the arguments in which a dash means standard input. */
    private static final Set<String> READING = Set.of("FILE", "LOCATION", "VALUE");

    @Override
    public int execute(ParseResult parsed) {
        CommandLine command = parsed.asCommandLineList().getLast();
        ParseResult given = command.getParseResult();
        if (hasTakenArgumentsOfProgram(given)) {
            throw new ParameterException(
                    command,
                    "an option or '--' follows the name of the program; put the options of '" + command.getCommandName()
                            + "' first, and the program with all its arguments after '--'");
        }
        if (count(given, Execution::readsStandardInput) > 1) {
            throw new ParameterException(command, "only one argument can read standard input ('-'); use a file");
        }
        if (count(given, Execution::writesStandardOutput) > 1) {
            throw new ParameterException(command, "only one argument can write standard output ('-'); use a file");
        }
        EndpointOptions.of(command).ifPresent(options -> options.readFrom(console));
        return new CommandLine.RunLast().execute(parsed);
    }

    /** The parser finds options and {@code --} anywhere. This check precedes the help, which {@code du -h} would print. */
    private static boolean hasTakenArgumentsOfProgram(ParseResult given) {
        List<ArgSpec> fromProgram = given.matchedArgs().stream()
                .dropWhile(argument -> !argument.paramLabel().equals("PROGRAM"))
                .toList();
        if (fromProgram.isEmpty()) {
            return false;
        }
        List<String> program = fromProgram.getFirst().originalStringValues();
        List<String> words = given.originalArgs();
        return fromProgram.stream().anyMatch(ArgSpec::isOption)
                || !words.subList(words.size() - program.size(), words.size()).equals(program);
    }

    private static long count(ParseResult given, Predicate<ArgSpec> condition) {
        return given.matchedArgs().stream().filter(condition).count();
    }

    private static boolean writesStandardOutput(ArgSpec argument) {
        return isOutput(argument) && argument.<OutputFile>getValue().isStandardOutput();
    }

    private static boolean isOutput(ArgSpec argument) {
        return OutputFile.class.isAssignableFrom(argument.type());
    }

    private static boolean readsStandardInput(ArgSpec argument) {
        return READING.contains(argument.paramLabel())
                && !isOutput(argument)
                && argument.originalStringValues().equals(List.of(TextInput.STANDARD_INPUT));
    }
}
