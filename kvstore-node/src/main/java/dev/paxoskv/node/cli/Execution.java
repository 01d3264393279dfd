package dev.paxoskv.node.cli;

import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.TextInput;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Runs the parsed command, after it has given standard input to the options of the connection. */
record Execution(Console console) implements IExecutionStrategy {
    /** The labels of the arguments in which a dash means standard input. */
    private static final Set<String> READING = Set.of("FILE", "VALUE");

    @Override
    public int execute(ParseResult parsed) {
        CommandLine command = parsed.asCommandLineList().getLast();
        ParseResult given = command.getParseResult();
        if (List.of(
                                given.matchedOptionValue("--password-file", ""),
                                given.matchedOptionValue("--token-file", ""),
                                given.matchedOptionValue("--source-password-file", ""))
                        .contains(TextInput.STANDARD_INPUT)
                && given.matchedArgs().stream()
                                .filter(Execution::readsStandardInput)
                                .count()
                        > 1) {
            throw new ParameterException(command, "only one argument can read standard input ('-'); use a file");
        }
        EndpointOptions.of(command).ifPresent(options -> options.readFrom(console));
        return new CommandLine.RunLast().execute(parsed);
    }

    private static boolean readsStandardInput(ArgSpec argument) {
        return READING.contains(argument.paramLabel())
                && argument.originalStringValues().equals(List.of(TextInput.STANDARD_INPUT));
    }
}
