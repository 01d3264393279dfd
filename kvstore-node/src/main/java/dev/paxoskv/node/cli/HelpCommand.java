package dev.paxoskv.node.cli;

import dev.paxoskv.node.cli.shell.Commands;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code paxoskv help [COMMAND...]}. */
@Command(
        name = "help",
        description = "Show the help of a command.",
        footer = {"", "Examples:", "  paxoskv help put", "  paxoskv help member add"})
final class HelpCommand implements Callable<Integer> {
    private final Commands commands;

    @Parameters(paramLabel = "COMMAND")
    private List<String> names = List.of();

    HelpCommand(Commands commands) {
        this.commands = commands;
    }

    @Override
    public Integer call() {
        List<String> words = new ArrayList<>(names);
        words.add("--help");
        return commands.create(words).execute(words.toArray(String[]::new));
    }
}
