package dev.paxoskv.node.faults;

import dev.paxoskv.node.cluster.Commands;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.NodePorts;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The network of the nodes. Each node has its own network namespace, in which packets can be dropped, or all nodes use
 * loopback. {@code src/bench/fault-check} creates the namespaces {@code n1}, {@code n2} and so on, with an nftables chain
 * for faults.
 */
final class NodeNetwork {
    private static final boolean IPV6 = Boolean.getBoolean("faults.ipv6");
    private static final String CHAIN = "inet faults input";

    /**
     * With 20 % of loss, TCP with Linux's default congestion control transfers less than 0.1 MB a second. A new member would
     * need most of an hour for the snapshot of a long run.
     */
    private static final Duration LONGEST_LOSS = Duration.ofMinutes(1);

    private final boolean hasFaults;
    private final List<NodePorts> ports;

    private NodeNetwork(boolean hasFaults, List<NodePorts> ports) {
        this.hasFaults = hasFaults;
        this.ports = ports;
    }

    static NodeNetwork namespaces(int nodes) {
        return new NodeNetwork(
                true,
                IntStream.rangeClosed(1, nodes)
                        .mapToObj(number -> new NodePorts((IPV6 ? "fd00::" : "10.0.0.") + number, 3000, 4000, 5000))
                        .toList());
    }

    static NodeNetwork loopback(int nodes) {
        return new NodeNetwork(
                false,
                NodePorts.free(nodes).stream()
                        .map(ports -> IPV6 ? ports.at("::1") : ports)
                        .toList());
    }

    /** Whether packets can be dropped. */
    boolean hasFaults() {
        return hasFaults;
    }

    NodePorts ports(int index) {
        return ports.get(index);
    }

    /** Returns the command prefix that starts a program in the namespace of this node. */
    List<String> wrapper(int index) {
        return hasFaults ? List.of("nsenter", "--net=/run/netns/n" + (index + 1)) : List.of();
    }

    /** Drops this percentage of the packets that reach a node from other nodes. A partial loss ends after {@link #LONGEST_LOSS}. */
    void drop(Member at, Collection<Member> from, int percent) {
        String sources = from.stream().map(each -> each.ports().host()).collect(Collectors.joining(", "));
        long end = Instant.now().plus(LONGEST_LOSS).getEpochSecond();
        String some = percent == 100 ? "" : " meta time < " + end + " numgen random mod 100 < " + percent;
        // IPv6 finds its neighbors with ICMP, whose loss would cut both directions
        String match = IPV6 ? " meta l4proto tcp ip6 saddr" : " ip saddr";
        nft(at.index(), "add rule " + CHAIN + match + " { " + sources + " }" + some + " drop");
    }

    /** Ends all network faults. */
    void heal() {
        for (int index = 0; index < ports.size(); index++) {
            nft(index, "flush chain " + CHAIN);
        }
    }

    private void nft(int index, String command) {
        if (!Commands.succeeds("nsenter", "--net=/run/netns/n" + (index + 1), "nft", command)) {
            throw new IllegalStateException("nft failed: " + command);
        }
    }
}
