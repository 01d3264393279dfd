package dev.paxoskv.node.cli.login;

import dev.paxoskv.client.internal.http.HttpReply;
import dev.paxoskv.client.internal.http.Login;
import dev.paxoskv.client.internal.http.SuppliedToken;
import dev.paxoskv.client.internal.http.UserPassword;
import dev.paxoskv.client.internal.input.ClientValues;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.PasswordPrompt;
import dev.paxoskv.node.cli.common.Settings;
import dev.paxoskv.node.cli.common.TextInput;
import java.net.HttpURLConnection;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the user, for clusters with authentication. */
public final class LoginOptions {
    @Option(
            names = "--user",
            paramLabel = "NAME[:PASSWORD]",
            description = "Log in as this user. With --password or --password-file, a colon is a part of the name."
                    + " Default: $PAXOSKV_USER.")
    private @Nullable String user;

    @Option(
            names = "--password",
            paramLabel = "PASSWORD",
            description = "The password of the user. Default: $PAXOSKV_PASSWORD, else the terminal asks for it.")
    private @Nullable String password;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description =
                    "Read the password from this file; '-' reads standard input. Default: $PAXOSKV_PASSWORD_FILE.")
    private @Nullable String passwordFile;

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            description = "Log in with a token from 'paxoskv login' or from an identity provider, instead of a"
                    + " password. Default: $PAXOSKV_TOKEN.")
    private @Nullable String token;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description =
                    "Read the token from this file for each request, so that it can be renewed. Default: $PAXOSKV_TOKEN_FILE.")
    private @Nullable String tokenFile;

    private final UnaryOperator<String> terminal;
    private @Nullable Console console;
    /** A password is asked for or read only once. */
    private @Nullable UserPassword known;
    /** The context that has supplied a part of it. A command of a shell may use another one, or other endpoints. */
    private @Nullable String contextOfKnown;

    private String lastToken = "";

    /** The shell that reads the token for all its commands. */
    private @Nullable LoginOptions tokenReader;

    public LoginOptions() {
        this(prompt -> PasswordPrompt.ask(prompt, "--password-file FILE or PAXOSKV_PASSWORD"));
    }

    /** Options with another way to ask for a password; it gets the prompt. */
    public LoginOptions(UnaryOperator<String> terminal) {
        this.terminal = terminal;
    }

    /** Sets the streams for {@code --password-file -}. The default is those of the process. */
    public void readFrom(Console streams) {
        console = streams;
    }

    /** Uses the login of the shell, unless the command has its own. */
    public void inherit(LoginOptions shell) {
        if (hasOption()) {
            return;
        }
        user = shell.user;
        token = shell.token;
        tokenFile = shell.tokenFile;
        tokenReader = tokenFile == null ? null : shell;
        if (password == null && passwordFile == null) {
            known = shell.known;
            contextOfKnown = shell.contextOfKnown;
        }
    }

    /** Returns a new login for one connection. */
    public Login login(Settings settings) {
        Supplier<String> source = token(settings);
        if (source != null) {
            return new SuppliedToken(source);
        }
        UserPassword credentials = passwordLogin(settings);
        return credentials == null ? anonymous(settings) : credentials.login();
    }

    private static Login anonymous(Settings settings) {
        return (sender, request) -> {
            HttpReply reply = sender.send(request);
            if (reply.status() == HttpURLConnection.HTTP_UNAUTHORIZED) {
                settings.explainMissingLogin();
            }
            return reply;
        };
    }

    /** Returns the source of the current token, or null if the login has none. */
    public @Nullable Supplier<String> token(Settings settings) {
        String bearer = bearer(settings);
        if (bearer != null) {
            String fixed = checked(bearer);
            return () -> fixed;
        }
        String file = tokenFile(settings);
        if (file == null) {
            return null;
        }
        TextInput input = new TextInput(console != null ? console : Console.ofProcess(), file);
        LoginOptions reader = tokenReader != null ? tokenReader : this;
        return () -> reader.tokenIn(input);
    }

    /** A pipe is read once. A file can be empty or missing for a moment while it is replaced. */
    private synchronized String tokenIn(TextInput file) {
        if (lastToken.isEmpty() || file.isRegularFile()) {
            String current = checked(file.read(ClientValues.LONGEST_SECRET, ExitCode.USAGE));
            lastToken = current.isEmpty() ? lastToken : current;
        }
        if (lastToken.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, file.name() + " is empty; expected a token");
        }
        return lastToken;
    }

    private static String checked(String bearer) {
        try {
            return ClientValues.token(bearer);
        } catch (IllegalArgumentException invalid) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(invalid.getMessage()));
        }
    }

    private @Nullable String bearer(Settings settings) {
        if (token != null && tokenFile != null) {
            throw new CommandFailure(ExitCode.USAGE, "give --token or --token-file, not both");
        }
        return hasOption() ? token : settings.get("token");
    }

    private @Nullable String tokenFile(Settings settings) {
        return hasOption() || settings.get("user") != null ? tokenFile : settings.get("token-file");
    }

    private boolean hasOption() {
        return user != null || token != null || tokenFile != null;
    }

    /** Returns the user and the password, or null if there is no user, or a token instead. */
    public @Nullable UserPassword passwordLogin(Settings settings) {
        boolean given = bearer(settings) == null && tokenFile == null && (user != null || settings.get("user") != null);
        return given ? credentials(settings) : null;
    }

    /** Returns the user and the password, and asks for a missing password. */
    public UserPassword credentials(Settings settings) {
        if (known == null || (contextOfKnown != null && !contextOfKnown.equals(settings.contextOfLogin()))) {
            contextOfKnown = usesContext(settings) ? settings.contextOfLogin() : null;
            known = read(settings);
        }
        return known;
    }

    private boolean usesContext(Settings settings) {
        boolean hasPassword = password != null || passwordFile != null || (user != null && user.contains(":"));
        return (user == null && settings.isFromContext("user"))
                || (!hasPassword && (settings.isFromContext("password") || settings.isFromContext("password-file")));
    }

    /** As in etcdctl, a colon ends the name only if no password is given beside it. */
    private UserPassword read(Settings settings) {
        String given = user != null ? user : settings.get("user");
        if (given == null) {
            throw new CommandFailure(ExitCode.USAGE, "no user: give one with --user NAME");
        }
        int colon = given.indexOf(':');
        if (password != null && passwordFile != null) {
            throw new CommandFailure(ExitCode.USAGE, "give --password or --password-file, not both");
        }
        String separate = secret(password, passwordFile);
        if (separate == null && (colon < 0 || user == null)) { // NAME:PASSWORD in an option precedes the variables
            separate = secret(settings.get("password"), settings.get("password-file"));
        }
        if (separate != null) {
            return new UserPassword(given, separate);
        }
        return colon < 0
                ? new UserPassword(given, terminal.apply("Password of " + given + ": "))
                : UserPassword.split(given);
    }

    private @Nullable String secret(@Nullable String text, @Nullable String file) {
        if (text != null || file == null) {
            return text;
        }
        return PasswordFile.read(new TextInput(console != null ? console : Console.ofProcess(), file));
    }
}
