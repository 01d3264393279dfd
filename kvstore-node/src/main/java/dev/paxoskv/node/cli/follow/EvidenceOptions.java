package dev.paxoskv.node.cli.follow;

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
import dev.paxoskv.node.tools.follow.Observer;
import dev.paxoskv.node.tools.follow.Target;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options for what must be seen before the cluster goes live. */
final class EvidenceOptions {
    @Option(
            names = "--client-address",
            paramLabel = "URL[,URL...]",
            description = "The addresses that the clients use. Each node must accept their scheme and host name, and"
                    + " this cluster goes live only if it answers there. Without other --client options, this"
                    + " check uses the certificates and the login of --source. Without this option, the check"
                    + " tries the scheme of --source.")
    private List<String> addresses = List.of();

    @Option(
            names = "--client-cacert",
            paramLabel = "FILE",
            description = "The CA certificates that the clients trust (PEM).")
    private @Nullable Path authorities;

    @Option(names = "--client-cert", paramLabel = "FILE", description = "The certificate of a client (PEM).")
    private @Nullable Path certificate;

    @Option(names = "--client-key", paramLabel = "FILE", description = "The private key of --client-cert (PEM).")
    private @Nullable Path key;

    @Option(names = "--client-user", paramLabel = "NAME[:PASSWORD]", description = "The login of a client.")
    private @Nullable String user;

    @Option(
            names = "--client-password-file",
            paramLabel = "FILE",
            description = "Read the password of --client-user from this file; '-' reads standard input.")
    private @Nullable String passwordFile;

    @Option(
            names = "--source-metrics",
            paramLabel = "URL[,URL...]",
            description = "Where etcd's members serve /metrics, if not at their client URLs.")
    private List<String> metrics = List.of();

    @Option(
            names = "--assume-no-clients",
            description = "Do not check whether clients are still connected to etcd. Such clients read old data until"
                    + " etcd stops.")
    private boolean assumesNoClients;

    @Option(
            names = "--assume-clients-work",
            description = "Cut over although a node cannot be tried, rejects a client like etcd's, or has lower request"
                    + " limits than etcd's clients have used, or although etcd's v2 API is in use or cannot be"
                    + " asked. Its keys are then left behind. If the clients do fail, they can write to neither store.")
    private boolean assumesClientsWork;

    @Option(
            names = "--assume-fenced",
            description = "Go live although etcd stopped before this command could confirm that it was fenced. If the"
                    + " alarm that fences etcd was disarmed, etcd's last writes are lost.")
    private boolean assumesFenced;

    @Option(
            names = "--allow-early-expiry",
            description = "Cut over although the cluster is below feature level 16. Copied leases then expire even"
                    + " while etcd still runs.")
    private boolean allowsEarlyExpiry;

    @Mixin
    private StopOptions stop = new StopOptions();

    boolean hasClientAddress() {
        return !addresses.isEmpty();
    }

    Observer.Settings settings(Console console, Store etcd, Target target) {
        boolean hasOwnAccess =
                Stream.of(authorities, certificate, key, user, passwordFile).anyMatch(Objects::nonNull);
        if (hasOwnAccess && addresses.isEmpty() && target.stage().isFollowing()) {
            throw new CommandFailure(
                    ExitCode.USAGE, "the certificates and the login of a client need --client-address");
        }
        boolean sourceIsSecure = etcd.members().stream().anyMatch(member -> Endpoints.isSecure(member.address()));
        return new Observer.Settings(
                parse(
                        "--client-address",
                        addresses,
                        hasOwnAccess ? authorities != null || certificate != null : sourceIsSecure),
                hasOwnAccess ? access(console, etcd.access().timeout()) : etcd.access(),
                parse(
                        "--source-metrics",
                        metrics.stream()
                                .map(list -> list.replaceAll("(?<!/)/metrics(?=,|$)", ""))
                                .toList(),
                        false),
                assumesNoClients,
                assumesClientsWork,
                assumesFenced,
                allowsEarlyExpiry,
                stop.stop());
    }

    private static List<URI> parse(String option, List<String> given, boolean secure) {
        try {
            return given.isEmpty()
                    ? List.of()
                    : Endpoints.parseAll(
                            String.join(",", given), () -> secure, new Terms(option, "--client-user", "certificates"));
        } catch (IllegalArgumentException invalid) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(invalid.getMessage()));
        }
    }

    private StoreAccess access(Console console, Duration timeout) {
        try {
            ClientTls tls = ClientTls.read(authorities, certificate, key);
            return new StoreAccess("--client-", () -> tls, login(console), null, timeout);
        } catch (TlsException unusable) {
            throw new CommandFailure(ExitCode.USAGE, "cannot use TLS for --client-address: " + unusable.getMessage());
        }
    }

    private @Nullable UserPassword login(Console console) {
        if (user == null) {
            if (passwordFile != null) {
                throw new CommandFailure(ExitCode.USAGE, "--client-password-file needs --client-user");
            }
            return null;
        }
        if (passwordFile != null) {
            return new UserPassword(user, PasswordFile.read(new TextInput(console, passwordFile)));
        }
        return user.contains(":")
                ? UserPassword.split(user)
                : new UserPassword(
                        user,
                        PasswordPrompt.ask("Password of the client " + user + ": ", "--client-password-file FILE"));
    }
}
