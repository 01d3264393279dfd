package dev.paxoskv.node.cli.shell;

import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code paxoskv completion SHELL}. */
@Command(
        name = "completion",
        description = "Print the completion script for bash, zsh or fish.",
        footer = {
            "",
            "It completes commands, options, contexts, members of the cluster and keys.",
            "",
            "Examples:",
            "  source <(paxoskv completion bash)      # in ~/.bashrc",
            "  source <(paxoskv completion zsh)       # in ~/.zshrc, after compinit",
            "  paxoskv completion fish | source       # in ~/.config/fish/config.fish"
        })
public final class CompletionCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(paramLabel = "SHELL", description = "bash, zsh or fish.")
    private Shell shell = Shell.BASH;

    enum Shell {
        BASH,
        ZSH,
        FISH
    }

    public CompletionCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException {
        String script = "/completion/paxoskv." + shell.name().toLowerCase(Locale.ROOT);
        try (InputStream in = Objects.requireNonNull(CompletionCommand.class.getResourceAsStream(script), script)) {
            console.out().writeBytes(in.readAllBytes());
        }
        return ExitCode.OK;
    }
}
