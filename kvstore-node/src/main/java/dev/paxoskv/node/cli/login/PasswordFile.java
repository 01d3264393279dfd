package dev.paxoskv.node.cli.login;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.TextInput;
import dev.paxoskv.node.platform.input.PasswordText;
import java.util.List;

/** Reads a password from a file or from standard input: one line. Spaces belong to it, line ends do not. */
public final class PasswordFile {
    private static final int LONGEST = 64 << 10;

    private PasswordFile() {}

    /** Reads a password that a user has already, and warns of white space around it. */
    public static String read(TextInput input) {
        String password = onlyLine(input);
        if (PasswordText.isPadded(password)) {
            input.console()
                    .err()
                    .println("paxoskv: warning: " + PasswordText.paddedIn(input.name()) + ", which is a part of it");
        }
        return password;
    }

    /** Reads a password that a user will get, and rejects white space around it. */
    static String readNew(TextInput input) {
        String password = onlyLine(input);
        if (PasswordText.isPadded(password)) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    PasswordText.paddedIn(input.name())
                            + "; remove it. If it is meant, type the password, or use --new-user-password");
        }
        return password;
    }

    private static String onlyLine(TextInput input) {
        List<String> lines = PasswordText.lines(input.read(LONGEST, ExitCode.USAGE)).stream()
                .distinct() // scripts answer both prompts
                .toList();
        if (lines.size() != 1) {
            String problem = lines.isEmpty() ? " is empty" : " has " + lines.size() + " different lines";
            throw new CommandFailure(ExitCode.USAGE, input.name() + problem + "; expected a password on one line");
        }
        return lines.getFirst();
    }
}
