package dev.paxoskv.node.server.service.auth;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * An issuer of JSON Web Tokens that clients can log in with: an OpenID Connect provider, or Kubernetes for its service accounts.
 *
 * @param issuer the claim {@code iss} of its tokens; the URL of the provider
 * @param audience the claim {@code aud} of its tokens for this cluster
 * @param userClaim the claim with the name of the user
 * @param userPrefix goes before this name, so that an issuer cannot name the users of another one
 * @param groupsClaim the claim with the groups of the user; null for none
 * @param groupsPrefix goes before the names of groups
 * @param keys the file or URL of its public keys (JWKS); null to ask the issuer for their URL
 * @param authorities the PEM file with the CA certificates that verify its server; null for those of the Java runtime
 * @param credentials the file with the token that its server needs; null for none
 */
public record IssuerOptions(
        String issuer,
        String audience,
        String userClaim,
        String userPrefix,
        @Nullable String groupsClaim,
        String groupsPrefix,
        @Nullable String keys,
        @Nullable Path authorities,
        @Nullable Path credentials) {

    /**
     * Checks the prefixes.
     *
     * @throws IllegalArgumentException if a group could log in as the user of its name
     */
    public IssuerOptions {
        if (groupsClaim != null && userPrefix.equals(groupsPrefix)) {
            throw new IllegalArgumentException("the users and the groups of " + issuer + " have the same prefix \""
                    + userPrefix + "\", so a group could log in as the user of its name. Set --oidc-groups-prefix to"
                    + " another one, such as oidc-group:. In a running cluster, first create the users of the groups"
                    + " with that prefix");
        }
    }
}
