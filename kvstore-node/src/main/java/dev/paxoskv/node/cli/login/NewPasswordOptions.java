package dev.paxoskv.node.cli.login;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.PasswordPrompt;
import dev.paxoskv.node.cli.common.TextInput;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that give a user's new password. Two of them have the names that they have in etcdctl. */
public final class NewPasswordOptions {
    @Option(
            names = "--new-password-file",
            paramLabel = "FILE",
            description = "Read the new password from this file; '-' reads standard input.")
    private @Nullable String file;

    @Option(names = "--new-user-password", paramLabel = "PASSWORD", description = "The new password.")
    private @Nullable String password;

    @Option(
            names = "--interactive",
            paramLabel = "BOOLEAN",
            arity = "0..1",
            fallbackValue = "true",
            description = "With --interactive=false, read the new password from standard input.")
    private boolean interactive = true;

    private final UnaryOperator<String> terminal;

    public NewPasswordOptions() {
        this(prompt -> PasswordPrompt.ask(prompt, "--new-password-file FILE"));
    }

    /** Options with another way to ask for a password; it gets the prompt. */
    NewPasswordOptions(UnaryOperator<String> terminal) {
        this.terminal = terminal;
    }

    /** Returns whether an option gives the password, so that a colon is a part of the user's name. */
    public boolean hasPassword() {
        return file != null || password != null;
    }

    /** Returns whether {@code --interactive=false} was given. */
    public boolean readsStandardInput() {
        return !interactive;
    }

    /** Returns the new password. The terminal asks twice, because it does not show a typing error. */
    public String read(Console console, String user) {
        if (file != null && password != null) {
            throw new CommandFailure(ExitCode.USAGE, "give --new-password-file or --new-user-password, not both");
        }
        if (password != null) {
            return password;
        }
        if (file != null || !interactive) {
            return PasswordFile.readNew(new TextInput(console, file != null ? file : TextInput.STANDARD_INPUT));
        }
        String typed = terminal.apply("New password of " + user + ": ");
        if (!typed.equals(terminal.apply("Repeat the password: "))) {
            throw new CommandFailure(ExitCode.USAGE, "the passwords differ; nothing was changed");
        }
        return typed;
    }
}
