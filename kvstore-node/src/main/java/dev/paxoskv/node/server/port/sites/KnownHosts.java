package dev.paxoskv.node.server.port.sites;

import dev.paxoskv.client.internal.input.Hosts;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The host names that clients may use for this node.
 *
 * <p>In a DNS rebinding attack, a web page reaches a node through the page's own domain, which it points to the node's
 * address. The {@code Host} header contains that domain then. So this class accepts IP addresses, names that cannot be
 * registered on the internet, and names in the node's certificate. Other names must be configured.
 *
 * @param names the configured names: a name, {@code *.} and a domain for all names in it, or {@code *} for any
 *     name
 * @param restNames those that REST accepts from a client with neither TLS nor a login, in the same form
 * @param certified whether the node's certificate is valid for a name
 */
public record KnownHosts(Set<String> names, Set<String> restNames, Predicate<String> certified) {

    /** Top-level domains reserved for private networks, and the domain of services in a Kubernetes cluster. */
    private static final List<String> PRIVATE_DOMAINS =
            List.of(".localhost", ".local", ".internal", ".home.arpa", ".svc");

    /** Creates the list from names in any case. */
    public KnownHosts {
        names = names.stream().map(Hosts::canonical).collect(Collectors.toUnmodifiableSet());
    }

    /** Creates a list with the same names for all clients. */
    public KnownHosts(Set<String> names, Predicate<String> certified) {
        this(names, names, certified);
    }

    /** Returns the list of {@link #restNames}. */
    public KnownHosts forRest() {
        return new KnownHosts(restNames, certified);
    }

    /** Whether clients may use this node by the name in a {@code Host} header, which may have a port. */
    public boolean containsHostOf(String header) {
        return contains(Hosts.of(header));
    }

    /** Whether clients may use this node by a name. */
    public boolean contains(String host) {
        if (Hosts.isIpAddress(host)) {
            return true;
        }
        String name = Hosts.canonical(host);
        return names.contains("*")
                || isSafe(name)
                || names.contains(name)
                || isInKnownDomain(name)
                || certified.test(name);
    }

    private static boolean isSafe(String name) {
        return !name.contains(".") || PRIVATE_DOMAINS.stream().anyMatch(name::endsWith);
    }

    private boolean isInKnownDomain(String name) {
        for (int dot = name.indexOf('.'); dot >= 0; dot = name.indexOf('.', dot + 1)) {
            if (names.contains("*" + name.substring(dot))) {
                return true;
            }
        }
        return false;
    }
}
