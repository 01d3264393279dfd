package dev.paxoskv.node.main;

import dev.paxoskv.node.cli.common.Console;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** Parses and describes command lines without running them. */
public final class CommandLines {
    private CommandLines() {}

    /** Returns a command line whose usage message is this topic of {@code paxoskv help}. */
    public static CommandLine helpTopic(String name) {
        return HelpTopics.create(name);
    }

    /** Throws {@code ParameterException} if {@code paxoskv} would reject the arguments. */
    public static ParseResult parse(String... arguments) {
        return PaxosKv.commandLine(Console.ofProcess(), arguments).parseArgs(arguments);
    }
}
