package dev.paxoskv.node.paxos.formation;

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

    /** Whether two addresses are equal, apart from the case of the host and its final dot. */
    public static boolean same(String a, String b) {
        return a.replace(".:", ":").equalsIgnoreCase(b.replace(".:", ":"));
    }
}
