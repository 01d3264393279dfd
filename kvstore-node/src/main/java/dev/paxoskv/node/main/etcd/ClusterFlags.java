package dev.paxoskv.node.main.etcd;

import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.node.platform.input.ConfigException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Translates the flags for the name and the URLs of a node, and for its first cluster. */
final class ClusterFlags {
    private static final Pattern URL = Pattern.compile("https?://([^/\\s]*:\\d+)/?");
    private static final String DEFAULT_PEER = "localhost:2380";
    private static final String ADVERTISED = "initial-advertise-peer-urls";

    private ClusterFlags() {}

    static void translate(
            FlagValues flags,
            Settings settings,
            Function<String, List<InetAddress>> resolver,
            Consumer<String> warnings) {
        String name = settings.set("name", flags.given("name"), "default");
        settings.set("data", flags.given("data-dir"), name + ".etcd");
        String clients = settings.set("listen-client-urls", flags.given("listen-client-urls"), "http://localhost:2379");
        settings.set("advertise-client-urls", flags.given("advertise-client-urls"), clients);
        settings.set("listen-peer-urls", flags.given("listen-peer-urls"), "http://" + DEFAULT_PEER);
        settings.set("cluster.strict-reconfig-check", flags.given("strict-reconfig-check"), true);

        Map<String, List<String>> members = members(flags);
        if (!name.equals("default") && flags.text("initial-cluster").equals("default=http://" + DEFAULT_PEER)) {
            members.clear(); // etcd takes its default value for no list
        }
        boolean founds = !flags.text("initial-cluster-state").equals("existing");
        List<String> listed = members.getOrDefault(name, List.of());
        List<String> advertised = flags.list(ADVERTISED).stream()
                .map(url -> address(url, ADVERTISED))
                .toList();
        // the other members know only the list, so its order decides
        Optional<String> first = listed.stream()
                .filter(address -> advertised.isEmpty()
                        || advertised.stream().anyMatch(other -> Hosts.sameAddress(address, other)))
                .findFirst()
                .or(() -> listed.stream()
                        .filter(address ->
                                founds && advertised.stream().anyMatch(other -> isSame(address, other, resolver)))
                        .findFirst())
                .or(() -> advertised.stream().findFirst());
        String own = settings.set("peer-addr", first, listening(flags));
        if (advertised.size() > 1 || listed.size() > 1) {
            warnings.accept("a member has one peer address; this one uses " + own);
        }
        formation(flags, settings, members, own);
    }

    private static boolean isSame(String one, String other, Function<String, List<InetAddress>> resolver) {
        return Hosts.port(one) == Hosts.port(other)
                && !Collections.disjoint(resolver.apply(Hosts.of(one)), resolver.apply(Hosts.of(other)));
    }

    private static void formation(FlagValues flags, Settings settings, Map<String, List<String>> members, String own) {
        String named = members.entrySet().stream()
                .filter(member -> !member.getKey().isEmpty())
                .map(member -> member.getKey() + "=" + member.getValue().getFirst())
                .collect(Collectors.joining(","));
        if (!named.isEmpty()) {
            settings.set("cluster.members", named);
        }
        String state = flags.given("initial-cluster-state").orElse("new");
        if (state.equals("existing")) {
            settings.set("cluster.mode", "join");
            if (members.containsKey("") || members.size() < 2) {
                // members that have not started have no name, and a member that restarts may list only itself
                settings.setDefault("cluster.seeds", String.join(",", members.getOrDefault("", List.of(local(own)))));
            }
        } else if (!state.equals("new")) {
            throw new ConfigException("invalid --initial-cluster-state \"" + state + "\": expected new or existing");
        } else if (members.containsKey("")) {
            throw new ConfigException("each member of a new cluster needs a name: write NAME=URL in --initial-cluster");
        }
    }

    /** Returns the peer addresses by name. */
    private static Map<String, List<String>> members(FlagValues flags) {
        Map<String, List<String>> members = new TreeMap<>();
        for (String entry : flags.list("initial-cluster")) {
            int equals = entry.indexOf('=');
            members.computeIfAbsent(entry.substring(0, Math.max(0, equals)).strip(), _ -> new ArrayList<>())
                    .add(address(entry.substring(equals + 1).strip(), "initial-cluster"));
        }
        return members;
    }

    private static String listening(FlagValues flags) {
        return flags.list("listen-peer-urls").stream()
                .map(url -> local(address(url, "listen-peer-urls")))
                .filter(address -> Hosts.port(address) != 0)
                .findFirst()
                .orElse(DEFAULT_PEER);
    }

    /** Replaces the address of all interfaces, to which no node can connect. */
    private static String local(String address) {
        String host = Hosts.of(address);
        return host.isEmpty() || Hosts.isWildcard(host) ? "localhost" + address.substring(host.length()) : address;
    }

    private static String address(String url, String flag) {
        Matcher parts = URL.matcher(url);
        if (!parts.matches()) {
            throw new ConfigException(
                    "invalid URL \"" + url + "\" in --" + flag + ": expected http://HOST:PORT or https://HOST:PORT");
        }
        return parts.group(1);
    }
}
