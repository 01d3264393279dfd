package dev.paxoskv.node.main;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.shell.Commands;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code paxoskv help [COMMAND...]}. */
@Command(name = "help", description = "Show the help of a command or a topic.", footer = """
                The topic 'connection' explains the connection options, and 'decode' explains how Kubernetes objects \
                are printed.

                Examples:
                  paxoskv help put
                  paxoskv help member add
                  paxoskv help connection
                """)
final class HelpCommand implements Callable<Integer> {
    private final Commands commands;

    @Parameters(paramLabel = "COMMAND", description = "The name of a command or a topic.")
    private List<String> names = List.of();

    HelpCommand(Commands commands) {
        this.commands = commands;
    }

    @Override
    public Integer call() {
        if (names.size() == 1 && HelpTopics.NAMES.contains(names.getFirst())) {
            HelpTopics.create(names.getFirst())
                    .usage(commands.create(List.of("help")).getOut());
            return ExitCode.OK;
        }
        List<String> words = new ArrayList<>(names);
        words.add("--help");
        return commands.create(words).execute(words.toArray(String[]::new));
    }
}
