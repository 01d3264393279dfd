package dev.paxoskv.node.cli.shell;

import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.shell.Completer.Candidate;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv complete}: prints candidates for the last word. The scripts of {@link CompletionCommand} run it. */
@Command(name = "complete", hidden = true, description = "Print the words that can continue a command line.")
public final class CompleteCommand implements Callable<Integer> {
    private final Console console;
    private final Completer completer;

    @Option(
            names = "--bash",
            paramLabel = "LINE",
            description = "The line up to the cursor. The parameter is the part of the last word that bash replaces.")
    private @Nullable String line;

    @Parameters(paramLabel = "WORD")
    private List<String> words = List.of();

    public CompleteCommand(Console console, Commands commands) {
        this.console = console;
        this.completer = new Completer(commands, new EndpointOptions());
    }

    @Override
    public Integer call() {
        if (line != null) {
            completeForBash(line, words.isEmpty() ? "" : words.getFirst());
            return ExitCode.OK;
        }
        for (Candidate candidate : completer.complete(words.isEmpty() ? List.of("") : words)) {
            String description = candidate.description().isEmpty() ? "" : "\t" + candidate.description();
            console.out().println(candidate.value() + description);
        }
        return ExitCode.OK;
    }

    /** Bash splits words at colons too, and replaces only the last part. */
    private void completeForBash(String typed, String replaced) {
        List<String> all = ShellWords.typed(typed);
        String word = all.getLast();
        int kept = word.endsWith(replaced) ? word.length() - replaced.length() : 0;
        for (Candidate candidate : completer.complete(all.subList(1, all.size()))) {
            boolean files = candidate.equals(Completer.FILES);
            console.out()
                    .println(
                            files
                                    ? candidate.value()
                                    : ShellWords.quote(candidate.value().substring(kept)));
        }
    }
}
