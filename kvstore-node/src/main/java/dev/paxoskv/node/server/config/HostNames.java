package dev.paxoskv.node.server.config;

import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.platform.network.Address;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The host names that HTTP clients may use for a node: those of its own addresses, and configured ones. */
final class HostNames {
    private HostNames() {}

    static Set<String> of(Topology.Addresses self, NodeSettings settings) {
        return withOwn(settings.allowedHosts().orElse(List.of()), "--allowed-hosts", self, settings);
    }

    /** Returns the names for clients of REST that have neither TLS nor a login. */
    static Set<String> forRest(Topology.Addresses self, NodeSettings settings) {
        return settings.restAllowedHosts()
                .map(names -> withOwn(names, "paxoskv.rest-allowed-hosts", self, settings))
                .orElseGet(() -> of(self, settings));
    }

    private static Set<String> withOwn(
            List<String> configured, String setting, Topology.Addresses self, NodeSettings settings) {
        Set<String> names = new HashSet<>();
        configured.forEach(name -> names.add(name.strip()));
        for (String name : names) {
            if (!isValid(name)) {
                throw new ConfigException("invalid " + setting + " \"" + name
                        + "\": expected a host name without scheme and port, such as kv.example.org or *.example.org");
            }
        }
        for (Address address : List.of(self.peer(), self.http(), self.grpc())) {
            names.add(address.host());
        }
        ListenUrls.parse(NamedMembers.clientUrls(settings), "advertise-client-urls", true).stream()
                .filter(url -> !url.isUnix())
                .forEach(url -> names.add(url.host()));
        return names;
    }

    private static boolean isValid(String name) {
        return name.equals("*")
                || Hosts.isIpAddress(name)
                || Hosts.isName(name.startsWith("*.") ? name.substring(2) : name);
    }
}
