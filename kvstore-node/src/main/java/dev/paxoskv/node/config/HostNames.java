package dev.paxoskv.node.config;

import dev.paxoskv.client.internal.input.Hosts;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The host names that HTTP clients may use for a node: those of its own addresses, and configured ones. */
final class HostNames {
    private HostNames() {}

    static Set<String> of(Topology.Addresses self, NodeSettings settings) {
        Set<String> names = new HashSet<>();
        settings.allowedHosts().orElse(List.of()).forEach(name -> names.add(name.strip()));
        for (String name : names) {
            if (!isValid(name)) {
                throw new ConfigException("invalid --allowed-hosts \"" + name
                        + "\": expected a host name without scheme and port, such as kv.example.org or *.example.org");
            }
        }
        for (Address address : List.of(self.peer(), self.http(), self.grpc())) {
            names.add(address.host());
        }
        return names;
    }

    private static boolean isValid(String name) {
        return name.equals("*")
                || Hosts.isIpAddress(name)
                || Hosts.isName(name.startsWith("*.") ? name.substring(2) : name);
    }
}
