package dev.paxoskv.node.server.config;

import dev.paxoskv.client.internal.tls.TlsContexts;
import dev.paxoskv.node.platform.input.ConfigException;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads the settings for the versions of TLS and their cipher suites. */
final class TlsVersions {
    private static final List<String> VERSIONS = List.of("TLSv1.2", "TLSv1.3");

    private TlsVersions() {}

    /** Returns the allowed versions, the newest first. */
    static List<String> protocols(NodeSettings.Tls settings) {
        int min = index(settings.minVersion(), "min");
        int max = index(settings.maxVersion(), "max");
        if (min > max) {
            throw new ConfigException("paxoskv.tls.min-version is above paxoskv.tls.max-version; change one of them");
        }
        return VERSIONS.subList(min, max + 1).reversed();
    }

    private static int index(String text, String bound) {
        int index = VERSIONS.indexOf(text.strip().replaceFirst("(?i)^(TLSv?)?", "TLSv"));
        if (index < 0) {
            throw new ConfigException(
                    "invalid paxoskv.tls." + bound + "-version \"" + text + "\": expected TLS1.2 or TLS1.3");
        }
        return index;
    }

    /**
     * Returns the allowed suites; empty for the default. Lists from hardening guides have suites that Java has disabled, and
     * none of TLS 1.3, which Go cannot configure. The former are left out, and the latter are added.
     */
    static List<String> cipherSuites(NodeSettings.Tls settings, Consumer<String> warnings) {
        if (settings.cipherSuites().isEmpty()) {
            return List.of();
        }
        List<String> available =
                List.of(TlsContexts.of(null, null).getDefaultSSLParameters().getCipherSuites());
        List<String> named = settings.cipherSuites().get().stream()
                .map(suite -> suite.strip().toUpperCase(Locale.ROOT).replaceFirst("POLY1305$", "POLY1305_SHA256"))
                .toList();
        List<String> usable = named.stream().filter(available::contains).toList();
        boolean hasVersion13 = protocols(settings).contains("TLSv1.3");
        if (usable.stream().noneMatch(suite -> hasVersion13 || !isOfVersion13(suite))) {
            throw new ConfigException("paxoskv.tls.cipher-suites has no usable suite: expected names such as"
                    + " TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, got " + String.join(",", named));
        }
        named.stream()
                .filter(suite -> !usable.contains(suite))
                .forEach(suite -> warnings.accept("the cipher suite " + suite + " is unknown or weak, and stays off"));
        return usable.stream().anyMatch(TlsVersions::isOfVersion13)
                ? usable
                : Stream.concat(available.stream().filter(TlsVersions::isOfVersion13), usable.stream())
                        .toList();
    }

    private static boolean isOfVersion13(String suite) {
        return suite.startsWith("TLS_AES_") || suite.startsWith("TLS_CHACHA20_");
    }
}
