package dev.paxoskv.node.cli.login;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.TextInput;
import java.util.List;

/** Reads a password from a file or from standard input: one line. Spaces belong to it, line ends do not. */
public final class PasswordFile {
    private static final int LONGEST = 64 << 10;

    private PasswordFile() {}

    public static String read(TextInput input) {
        List<String> lines = input.read(LONGEST, ExitCode.USAGE)
                .lines()
                .filter(line -> !line.isEmpty())
                .distinct() // scripts answer both prompts
                .toList();
        if (lines.size() != 1) {
            String problem = lines.isEmpty() ? " is empty" : " has " + lines.size() + " different lines";
            throw new CommandFailure(ExitCode.USAGE, input.name() + problem + "; expected a password on one line");
        }
        return lines.getFirst();
    }
}
