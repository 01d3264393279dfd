package dev.paxoskv.node.server.config;

import dev.paxoskv.node.data.storage.EtcdDirectory;
import dev.paxoskv.node.paxos.formation.FormationPlan;
import dev.paxoskv.node.paxos.formation.FormationPlan.Mode;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.formation.PeerList;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.platform.network.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** Validates the settings that decide how a node gets a cluster. */
final class ClusterSettings {
    private static final Duration FOUNDING_DELAY = Duration.ofSeconds(3);

    private ClusterSettings() {}

    /**
     * Creates the plan from the settings.
     *
     * @throws ConfigException if a setting is invalid
     * @throws IllegalArgumentException if the settings contradict each other
     */
    static FormationPlan plan(NodeSettings settings, Topology topology, Consumer<String> warnings) {
        Mode mode = mode(settings.cluster().mode());
        String name = settings.name().map(ClusterSettings::name).orElse(ListedPeer.name(topology.label()));
        boolean anonymous = settings.name().isEmpty()
                && settings.id().isEmpty()
                && settings.clusterFile().isEmpty();
        if (mode != Mode.STATIC && anonymous) {
            throw new ConfigException("a node that joins other members needs a unique name: set --name");
        }
        List<Address> seeds = seeds(settings);
        Optional<String> omission =
                NamedMembers.omission(settings, topology.self().peer());
        if (mode == Mode.STATIC && omission.isPresent()) {
            // a member that has moved keeps its first list, as in etcd; that list must never found a cluster
            if (!EtcdDirectory.hasOwnData(topology.data())) {
                throw new ConfigException(omission.get());
            }
            mode = Mode.JOIN;
            seeds = seeds.isEmpty() ? List.of(topology.self().peer()) : seeds;
        }
        omission.ifPresent(warnings);
        return new FormationPlan(
                mode,
                name,
                topology.label(),
                new PeerList(topology.listed()),
                seeds.stream().map(Address::toString).toList(),
                settings.alpha());
    }

    /**
     * Returns how long a node without data listens for an old cluster. The first node of a cluster that has grown still lists
     * only itself, and would otherwise found a second cluster after the loss of its disk.
     *
     * @param exposesPeers whether other machines can connect to its peer port
     */
    static Duration foundingDelay(NodeSettings settings, FormationPlan plan, Address own, boolean exposesPeers) {
        boolean foundsAlone = plan.mode() == Mode.STATIC && plan.list().peers().size() == 1;
        boolean isReachable = own.host().isEmpty() ? exposesPeers : !own.isLoopback();
        return settings.cluster().foundingDelay().orElse(foundsAlone && isReachable ? FOUNDING_DELAY : Duration.ZERO);
    }

    private static Mode mode(String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "static" -> Mode.STATIC;
            case "join" -> Mode.JOIN;
            case "managed" -> Mode.MANAGED;
            default ->
                throw new ConfigException("paxoskv.cluster.mode must be static, join or managed, got \"" + text + "\"");
        };
    }

    private static String name(String text) {
        if (!Member.isName(text)) {
            throw new ConfigException("a name must have " + Member.NAME_RULE + "; got \"" + text + "\"");
        }
        return text;
    }

    /**
     * Returns the addresses of nodes that may know a cluster.
     *
     * @throws ConfigException if one is invalid
     */
    static List<Address> seeds(NodeSettings settings) {
        List<Address> seeds = new ArrayList<>();
        for (String part : settings.cluster().seeds().orElse("").split(",", -1)) {
            if (!part.isBlank()) {
                Address seed = Address.parse(part.strip(), "seed");
                if (seed.host().isEmpty()) {
                    throw new ConfigException("the seed " + seed + " has no host: use host" + seed);
                }
                seeds.add(seed);
            }
        }
        return seeds;
    }
}
