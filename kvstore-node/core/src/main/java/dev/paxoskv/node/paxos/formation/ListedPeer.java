package dev.paxoskv.node.paxos.formation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/**
 * A line of a node's static list. Addresses are host:port. A node that does not know its own host omits it in its own line
 * ({@code :3000}).
 *
 * @param label the node's number in the list, from 1
 * @param peer its address for other members
 * @param http its address for REST clients
 * @param grpc its address for gRPC clients
 */
public record ListedPeer(int label, String peer, String http, String grpc) {
    private static final int IPV6_GROUPS = 8;

    /** The default name of a node with this label. */
    public static String name(int label) {
        return "n" + label;
    }

    /** Returns the host of an address; empty if it has none. */
    public static String host(String address) {
        return address.substring(0, Math.max(0, address.lastIndexOf(':')));
    }

    /** Returns the port of an address, as text. */
    public static String port(String address) {
        return address.substring(address.lastIndexOf(':') + 1);
    }

    /** Returns an address with this host, unless it has one. */
    public static String withHost(String address, String host) {
        return address.startsWith(":") ? host + address : address;
    }

    /**
     * Whether two addresses are equal, apart from the case of the host, its final dot, and the notation and zone of an IPv6
     * address. This is the rule of the client's class {@code Hosts}, which the pure core cannot use.
     */
    public static boolean same(String a, String b) {
        return canonical(a).equals(canonical(b));
    }

    private static String canonical(String address) {
        String text = address.toLowerCase(Locale.ROOT);
        String host = host(text);
        if (!host.startsWith("[") || !host.endsWith("]")) {
            return text.replace(".:", ":");
        }
        String[] halves = host.substring(1, host.length() - 1).split("%", 2)[0].split("::", 2);
        List<String> groups = groups(halves[0]);
        if (halves.length == 2) {
            List<String> last = groups(halves[1]);
            groups.addAll(Collections.nCopies(Math.max(0, IPV6_GROUPS - groups.size() - last.size()), "0"));
            groups.addAll(last);
        }
        return "[" + String.join(":", groups) + "]:" + port(text);
    }

    /** Returns the groups of a part of an IPv6 address, without leading zeros. An IPv4 address at its end makes two. */
    private static List<String> groups(String part) {
        List<String> groups = new ArrayList<>();
        for (String group : part.split(":", -1)) {
            if (group.matches("\\d{1,3}(\\.\\d{1,3}){3}")) {
                String[] bytes = group.split("\\.", -1);
                for (int i = 0; i < bytes.length; i += 2) {
                    groups.add(Integer.toHexString(256 * Integer.parseInt(bytes[i]) + Integer.parseInt(bytes[i + 1])));
                }
            } else if (!group.isEmpty()) {
                groups.add(group.replaceFirst("^0+(?=.)", ""));
            }
        }
        return groups;
    }
}
