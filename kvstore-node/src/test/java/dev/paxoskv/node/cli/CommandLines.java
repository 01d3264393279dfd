package dev.paxoskv.node.cli;

import dev.paxoskv.node.cli.common.Console;
import picocli.CommandLine.ParseResult;

/** Parses command lines without running them. */
public final class CommandLines {
    private CommandLines() {}

    /** Throws {@code ParameterException} if {@code paxoskv} would reject the arguments. */
    public static ParseResult parse(String... arguments) {
        return PaxosKv.commandLine(Console.ofProcess(), arguments).parseArgs(arguments);
    }
}
