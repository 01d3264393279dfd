package dev.paxoskv.node.main.node;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code paxoskv node} for logins with tokens of other issuers. Their names are those of kube-apiserver. */
@SuppressWarnings("unused") // picocli reads the fields of the options
final class IssuerFlags {
    @Option(
            names = "--oidc-issuer-url",
            paramLabel = "URL",
            description = "The OpenID Connect provider whose tokens clients can log in with.")
    private @Nullable String issuer;

    @Option(
            names = "--oidc-client-id",
            paramLabel = "ID",
            description = "The client id of this cluster at the provider: the audience of the tokens.")
    private @Nullable String client;

    @Option(
            names = "--oidc-username-claim",
            paramLabel = "CLAIM",
            description = "The claim with the name of the user (default: sub).")
    private @Nullable String userClaim;

    @Option(
            names = "--oidc-username-prefix",
            paramLabel = "TEXT",
            description = "The prefix for the user names in the provider's tokens (default: 'oidc:'); '-' for none.")
    private @Nullable String userPrefix;

    @Option(names = "--oidc-groups-claim", paramLabel = "CLAIM", description = "The claim with the groups of the user.")
    private @Nullable String groupsClaim;

    @Option(
            names = "--oidc-groups-prefix",
            paramLabel = "TEXT",
            description = "The prefix for the group names in the provider's tokens (default: 'oidc:'); '-' for none.")
    private @Nullable String groupsPrefix;

    @Option(
            names = "--oidc-ca-file",
            paramLabel = "FILE",
            description = "The CA certificates that verify the provider's server (PEM).")
    private @Nullable String authorities;

    @Option(
            names = "--service-account-issuer",
            paramLabel = "URL",
            description = "The issuer of Kubernetes ServiceAccount tokens that clients can log in with.")
    private @Nullable String accountIssuer;

    /** The settings by name; null for those that were not given. */
    Map<String, @Nullable String> settings() {
        Map<String, @Nullable String> settings = new LinkedHashMap<>();
        settings.put("oidc.issuer-url", issuer);
        settings.put("oidc.client-id", client);
        settings.put("oidc.username-claim", userClaim);
        settings.put("oidc.username-prefix", userPrefix);
        settings.put("oidc.groups-claim", groupsClaim);
        settings.put("oidc.groups-prefix", groupsPrefix);
        settings.put("oidc.ca-file", authorities);
        settings.put("service-account.issuer", accountIssuer);
        return settings;
    }
}
