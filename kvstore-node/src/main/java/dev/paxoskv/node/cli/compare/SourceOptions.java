package dev.paxoskv.node.cli.compare;

import dev.paxoskv.client.internal.http.Endpoints;
import dev.paxoskv.client.internal.http.Terms;
import dev.paxoskv.client.internal.http.UserPassword;
import dev.paxoskv.client.internal.tls.TlsException;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.PasswordPrompt;
import dev.paxoskv.node.cli.common.TextInput;
import dev.paxoskv.node.cli.login.PasswordFile;
import dev.paxoskv.node.platform.tls.ClientTls;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.etcd.StoreAccess;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select the other store. It never gets the certificates or the login for {@code --endpoints}. */
public final class SourceOptions {
    private static final String PASSWORD_VARIABLE = "PAXOSKV_SOURCE_PASSWORD";
    private static final Terms TERMS =
            new Terms("--source", "--source-user", "--source-cacert, --source-cert and --source-key");

    @Option(
            names = "--source",
            required = true,
            paramLabel = "URL[,URL...]",
            description = "The client URLs of etcd's members, separated by commas. If one fails, the next one is"
                    + " used. With --source-cacert, --source-cert or --source-key, an address without a scheme"
                    + " means https.")
    private List<String> endpoints = List.of();

    @Option(
            names = "--source-cacert",
            paramLabel = "FILE",
            description = "Verify the source with the CA certificates in this PEM file.")
    private @Nullable Path authorities;

    @Option(names = "--source-cert", paramLabel = "FILE", description = "The client certificate for the source (PEM).")
    private @Nullable Path certificate;

    @Option(names = "--source-key", paramLabel = "FILE", description = "The private key of --source-cert (PEM).")
    private @Nullable Path key;

    @Option(
            names = "--source-user",
            paramLabel = "NAME[:PASSWORD]",
            description = "Log in to the source as this user, who needs the role root.")
    private @Nullable String user;

    @Option(
            names = "--source-password-file",
            paramLabel = "FILE",
            description = "Read the password of --source-user from this file; '-' reads standard input. Default: $"
                    + PASSWORD_VARIABLE + ", else the terminal asks for it.")
    private @Nullable String passwordFile;

    /** Checks the options, and asks for a missing password. The first call to a member opens its connection. */
    public Store connect(Console console, Duration timeout) {
        return Stores.open(
                addresses(), new StoreAccess("--source-", Stores.tls(this::tls), login(console), null, timeout));
    }

    private List<URI> addresses() {
        try {
            return Endpoints.parseAll(
                    String.join(",", endpoints),
                    () -> authorities != null || certificate != null || key != null,
                    TERMS);
        } catch (IllegalArgumentException invalid) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(invalid.getMessage()));
        }
    }

    private ClientTls tls() {
        try {
            return ClientTls.read(authorities, certificate, key);
        } catch (TlsException unusable) {
            throw new CommandFailure(ExitCode.USAGE, "cannot use TLS for --source: " + unusable.getMessage());
        }
    }

    private @Nullable UserPassword login(Console console) {
        if (user == null) {
            if (passwordFile != null) {
                throw new CommandFailure(ExitCode.USAGE, "--source-password-file needs --source-user");
            }
            return null;
        }
        if (passwordFile != null) {
            return new UserPassword(user, PasswordFile.read(new TextInput(console, passwordFile)));
        }
        if (user.contains(":")) {
            return UserPassword.split(user);
        }
        String password = System.getenv(PASSWORD_VARIABLE);
        if (password == null || password.isEmpty()) {
            password = PasswordPrompt.ask(
                    "Password of " + user + " at the source: ", "--source-password-file FILE or " + PASSWORD_VARIABLE);
        }
        return new UserPassword(user, password);
    }
}
