package dev.paxoskv.node.server.config;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Rejects a protection that has no effect without another setting, which has probably been lost. */
final class Prerequisites {
    private Prerequisites() {}

    /**
     * Checks the settings.
     *
     * @param isGiven whether a setting has another source than its default
     */
    static void check(NodeSettings settings, Predicate<String> isGiven, SettingProblems problems) {
        for (String name : SettingNames.ALL) {
            if (isGiven.test(name)) {
                missingFor(name, settings)
                        .ifPresent(missing -> problems.reject(SettingNames.PREFIX + name + " has no effect without "
                                + SettingNames.PREFIX + missing + ": set that too, or remove " + name));
            }
        }
    }

    private static Optional<String> missingFor(String name, NodeSettings settings) {
        NodeSettings.Tls tls = settings.tls();
        NodeSettings.PeerTls peers = settings.peerTls();
        NodeSettings.Login login = settings.login();
        boolean hasClientTls = tls.certFile().isPresent() || tls.selfSigned();
        boolean hasTls = hasClientTls || peers.certFile().isPresent() || peers.selfSigned();
        boolean hasKey =
                Stream.of(login.publicKeyFile(), login.privateKeyFile()).anyMatch(Optional::isPresent);
        return switch (name) {
            case "tls.mode" -> when(!hasTls && tls.mode().strip().equalsIgnoreCase("required"), "tls.cert-file");
            case "tls.protect-administration" ->
                when(!hasClientTls && tls.protectAdministration().orElse(false), "tls.cert-file");
            case "peer-tls.enabled" -> when(!hasTls && peers.enabled(), "peer-tls.cert-file");
            case "login.algorithm" -> when(!hasKey, "login.private-key-file");
            default ->
                inGroupOf("oidc.issuer-url", settings.oidc().issuerUrl(), name)
                        .or(() -> inGroupOf(
                                "service-account.issuer",
                                settings.serviceAccount().issuer(),
                                name));
        };
    }

    /** All settings of an issuer need the one that names it. */
    private static Optional<String> inGroupOf(String issuer, Optional<String> value, String name) {
        String group = issuer.substring(0, issuer.indexOf('.') + 1);
        return when(value.isEmpty() && name.startsWith(group) && !name.equals(issuer), issuer);
    }

    private static Optional<String> when(boolean isMissing, String setting) {
        return isMissing ? Optional.of(setting) : Optional.empty();
    }
}
