package dev.paxoskv.node.service.auth;

import dev.paxoskv.client.internal.input.Hosts;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the variables {@code HTTPS_PROXY} and {@code NO_PROXY}, which Java ignores. */
final class HttpsProxy {
    private static final int DEFAULT_PORT = 80;

    private HttpsProxy() {}

    /** Returns the proxy for a URL; empty for a direct connection. Only proxies with plain HTTP are supported. */
    static Optional<InetSocketAddress> of(URI url, Map<String, String> environment) {
        String proxy = variable("HTTPS_PROXY", environment);
        if (proxy.isEmpty() || !"https".equals(url.getScheme()) || isExempt(url, variable("NO_PROXY", environment))) {
            return Optional.empty();
        }
        try {
            return Optional.of(new URI(proxy.contains("://") ? proxy : "http://" + proxy))
                    .filter(address -> "http".equals(address.getScheme()) && address.getHost() != null)
                    .map(address -> new InetSocketAddress(
                            address.getHost(), address.getPort() < 0 ? DEFAULT_PORT : address.getPort()));
        } catch (URISyntaxException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static String variable(String name, Map<String, String> environment) {
        String value = environment.getOrDefault(name, "").strip();
        return value.isEmpty()
                ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "").strip()
                : value;
    }

    /** An entry names a host and its subdomains. */
    private static boolean isExempt(URI url, String entries) {
        String host = String.valueOf(url.getHost());
        return Stream.of(entries.split(",", -1))
                .map(entry -> entry.strip().replaceFirst("^\\*?\\.", ""))
                .anyMatch(entry -> entry.equals("*") || Hosts.same(host, entry) || Hosts.isBelow(host, entry));
    }
}
