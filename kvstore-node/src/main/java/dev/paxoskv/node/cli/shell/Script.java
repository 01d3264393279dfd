package dev.paxoskv.node.cli.shell;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.shell.ShellWords.Ending;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The commands in lines of text. A backslash at the end of a line continues the command. Used by one thread. */
final class Script {
    static final int LONGEST_COMMAND = 16 << 20;

    /** Returns the next line, or null at the end. */
    interface Lines {
        @Nullable String next() throws IOException;
    }

    private final Lines lines;

    Script(Lines lines) {
        this.lines = lines;
    }

    /**
     * Returns the next command, which is empty for a comment, or null at the end.
     *
     * @throws CommandFailure if the command is incomplete, so that no part of it may run
     */
    @Nullable String next() throws IOException {
        String line = lines.next();
        if (line == null || line.stripLeading().startsWith("#")) {
            return line == null ? null : "";
        }
        StringBuilder command = new StringBuilder(line);
        Ending ending = ShellWords.ending(line, Ending.NONE);
        while (ending.isContinued()) {
            String rest = lines.next();
            if (rest == null) {
                throw incomplete("no line follows the backslash that continues the command");
            }
            if (command.length() + rest.length() > LONGEST_COMMAND) {
                throw incomplete("the command is longer than " + LONGEST_COMMAND + " characters");
            }
            command.replace(command.length() - 1, command.length(), rest);
            ending = ShellWords.ending(rest, ending);
        }
        if (ending.quote() != 0) {
            throw incomplete("a quote is not closed: " + command);
        }
        if (ending.isAlmostContinued()) {
            throw incomplete("white space follows the backslash at the end of the line; remove it, or write ' '"
                    + " for a space");
        }
        return command.toString();
    }

    private static CommandFailure incomplete(String problem) {
        return new CommandFailure(ExitCode.USAGE, problem);
    }
}
