package dev.paxoskv.node.server.config;

import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.server.service.auth.IssuerOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Validates the settings of the issuers whose tokens clients can log in with. */
final class IssuerSettings {
    /** In a pod: the CA certificate of the Kubernetes API server, and the pod's own token. */
    private static final Path POD = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

    private static final String NO_PREFIX = "-";

    private IssuerSettings() {}

    /**
     * Returns the issuers; none if nothing is configured.
     *
     * @throws ConfigException if a setting is missing or invalid
     */
    static List<IssuerOptions> options(NodeSettings settings) {
        List<IssuerOptions> issuers = new ArrayList<>();
        settings.oidc().issuerUrl().ifPresent(issuer -> issuers.add(provider(issuer, settings.oidc())));
        settings.serviceAccount().issuer().ifPresent(issuer -> issuers.add(kubernetes(issuer, settings)));
        return List.copyOf(issuers);
    }

    private static IssuerOptions provider(String issuer, NodeSettings.Oidc settings) {
        if (!issuer.startsWith("https://") && settings.keys().isEmpty()) {
            throw new ConfigException("invalid --oidc-issuer-url \"" + issuer + "\": expected an https URL");
        }
        String audience = settings.clientId()
                .orElseThrow(() -> new ConfigException("--oidc-issuer-url needs the client id of this cluster at the"
                        + " provider: set --oidc-client-id"));
        return new IssuerOptions(
                issuer,
                audience,
                settings.usernameClaim(),
                prefix(settings.usernamePrefix()),
                settings.groupsClaim().orElse(null),
                prefix(settings.groupsPrefix()),
                settings.keys().orElse(null),
                settings.caFile().orElse(null),
                null);
    }

    private static String prefix(String setting) {
        return setting.equals(NO_PREFIX) ? "" : setting;
    }

    private static IssuerOptions kubernetes(String issuer, NodeSettings settings) {
        NodeSettings.ServiceAccount accounts = settings.serviceAccount();
        return new IssuerOptions(
                issuer,
                accounts.audience(),
                "sub",
                "",
                null,
                "",
                accounts.keys(),
                Optional.of(POD.resolve("ca.crt"))
                        .filter(file -> file.toFile().exists())
                        .orElse(null),
                POD.resolve("token"));
    }
}
