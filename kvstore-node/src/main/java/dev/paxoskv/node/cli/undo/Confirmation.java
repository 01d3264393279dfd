package dev.paxoskv.node.cli.undo;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import java.io.IOException;
import java.util.Locale;
import java.util.Set;

/** The question before a command changes something. */
final class Confirmation {
    private static final int LONGEST_ANSWER = 100;

    private Confirmation() {}

    /** Fails unless the user agrees. A script must not take an unanswered question for a success. */
    static void require(Console console, String question) throws IOException {
        console.err().print(question + " [y/N] ");
        console.err().flush();
        StringBuilder answer = new StringBuilder();
        // byte by byte, because the rest of the input may belong to the shell
        for (int c = console.in().read(); c >= 0 && c != '\n' && answer.length() < LONGEST_ANSWER; ) {
            answer.append((char) c);
            c = console.in().read();
        }
        if (!Set.of("y", "yes").contains(answer.toString().strip().toLowerCase(Locale.ROOT))) {
            throw new CommandFailure(ExitCode.ERROR, "nothing was changed; answer y, or add --yes");
        }
    }
}
