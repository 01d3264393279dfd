package dev.paxoskv.node.server.config;

import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.node.data.storage.EtcdDirectory;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.paxos.Tuning;
import dev.paxoskv.node.paxos.formation.FormationPlan;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.model.Placement;
import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.platform.input.Sizes;
import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.platform.network.Address;
import dev.paxoskv.node.platform.tls.TlsOptions;
import dev.paxoskv.node.server.replica.ReplicaOptions;
import dev.paxoskv.node.server.replica.space.SpaceLimits;
import dev.paxoskv.node.server.service.auth.IssuerOptions;
import dev.paxoskv.node.server.service.auth.RequiredLogin;
import dev.paxoskv.node.server.service.auth.RootPassword;
import dev.paxoskv.node.server.service.auth.TokenOptions;
import dev.paxoskv.node.server.transport.TransportOptions;
import dev.paxoskv.node.server.undo.UndoOptions;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.RequestSize;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The complete, validated configuration of a node.
 *
 * @param topology the addresses of this node and of the other nodes that it was given
 * @param binds the addresses on which its servers listen
 * @param hostNames the host names that HTTP clients may use for it
 * @param restHostNames those of them that REST accepts from clients with neither TLS nor a login
 * @param hasSwaggerUi whether its HTTP port serves web pages to try the API
 * @param hasConsole whether its HTTP port serves the web console
 * @param hasGrpcOnHttpPort whether its HTTP port serves gRPC
 * @param hasGateway whether its client ports serve etcd's JSON gateway
 * @param pingInterval the shortest time between two pings of a gRPC client that it permits
 * @param clientUrls the URLs that etcd's clients get for it; empty if they follow from its address
 * @param tls how it secures its ports for clients; empty for plain text
 * @param peerTls how it secures connections between members; empty for plain text
 * @param isUnprotected whether it would listen beyond the loopback interface with neither TLS nor {@code --insecure}
 * @param auditFile where it writes the audit log; empty for none
 * @param formation how it gets a cluster
 * @param foundingDelay how long it listens for members of an existing cluster before it founds one
 * @param exitsWhenExcluded whether the process ends when the node is out for good
 * @param isStrictReconfig whether it rejects changes of the members that endanger the quorum
 * @param engine the name of the storage engine
 * @param storage how it uses its data directory
 * @param space how much of its volume and heap its data may use
 * @param replica the settings of the replica
 * @param transport the settings of the connections to its peers
 * @param retention how long an old revision stays readable; zero for no limit
 * @param maxRevisions the number of revisions that stay readable; 0 for no limit
 * @param revisionsInterval the time between two compactions by that number; zero for no fixed time
 * @param undo how long and in how much space it keeps old values for an undo
 * @param progressInterval the time between progress notifications of an idle watch; zero to follow the retention
 * @param scrub when and how fast it reads its data to find damage
 * @param compareInterval the pause between two comparisons of its data with the other members; zero for none
 * @param issuers others whose tokens clients can log in with
 * @param tokens the tokens that a login returns
 * @param placement where it runs, and how much it should lead
 */
public record NodeConfig(
        Topology topology,
        Binds binds,
        Set<String> hostNames,
        Set<String> restHostNames,
        boolean hasSwaggerUi,
        boolean hasConsole,
        boolean hasGrpcOnHttpPort,
        boolean hasGateway,
        Duration pingInterval,
        List<String> clientUrls,
        Optional<TlsOptions> tls,
        Optional<TlsOptions> peerTls,
        boolean isUnprotected,
        Optional<Path> auditFile,
        FormationPlan formation,
        Duration foundingDelay,
        boolean exitsWhenExcluded,
        boolean isStrictReconfig,
        String engine,
        StorageOptions storage,
        SpaceLimits space,
        ReplicaOptions replica,
        TransportOptions transport,
        Duration retention,
        long maxRevisions,
        Duration revisionsInterval,
        UndoOptions undo,
        Duration progressInterval,
        ScrubOptions scrub,
        Duration compareInterval,
        List<IssuerOptions> issuers,
        TokenOptions tokens,
        Placement placement) {

    /** The default data directory. */
    static final Path DEFAULT_DATA = Path.of("data", "single");

    private static final int DEFAULT_PEER_PORT = 3000;
    private static final long DEFAULT_TAIL_ENTRIES = 100_000;

    /**
     * Reads the configuration.
     *
     * @param sources has the sources of the settings
     * @param environment the variables whose names are checked
     * @param warnings receives a message for each harmless mistake
     * @throws ConfigException if a setting is unknown, is invalid or would not take effect, or if the settings contradict
     *     each other
     */
    public static NodeConfig read(
            SmallRyeConfigBuilder sources, Map<String, String> environment, Consumer<String> warnings) {
        NodeSettings settings = SettingSources.read(sources, environment, warnings);
        try {
            Topology topology = topology(settings);
            PathSettings.requireExpanded("data", topology.data(), warnings);
            settings.auditFile().ifPresent(file -> PathSettings.requireExpanded("audit-file", file, warnings));
            StorageOptions storage = storage(settings.storage());
            FormationPlan formation = ClusterSettings.plan(settings, topology, warnings);
            // any other node may belong to a cluster that has the password already
            boolean foundsAlone = isAlone(formation) && !EtcdDirectory.hasOwnData(topology.data());
            settings.login().rootPasswordFile().ifPresent(foundsAlone ? RootPassword::readNew : RootPassword::read);
            TlsSettings.Sides tls = TlsSettings.read(settings, topology.self(), warnings);
            Binds binds = Binds.of(
                    topology, settings, tls.clients().isPresent(), tls.peers().isPresent());
            boolean exposesPeers = !binds.peers().stream().allMatch(socket -> Hosts.isLoopback(socket.host()));
            return new NodeConfig(
                    topology,
                    binds,
                    HostNames.of(topology.self(), settings),
                    HostNames.forRest(topology.self(), settings),
                    settings.swaggerUi().orElse(binds.hasLocalHttp()),
                    settings.console(),
                    settings.grpcOnHttpPort(),
                    settings.grpcGateway(),
                    settings.grpcKeepaliveMinTime(),
                    NamedMembers.clientUrls(settings),
                    tls.clients(),
                    tls.peers(),
                    !settings.insecure() && (binds.exposePlaintext() || (exposesPeers && tls.haveUnverifiedPeers())),
                    settings.auditFile(),
                    formation,
                    ClusterSettings.foundingDelay(
                            settings, formation, topology.self().peer(), exposesPeers),
                    settings.cluster().exitWhenExcluded(),
                    settings.cluster().strictReconfigCheck(),
                    settings.engine().strip().toLowerCase(Locale.ROOT),
                    storage,
                    space(settings, storage),
                    replica(settings, warnings),
                    TransportOptions.defaults(),
                    settings.compaction().retention(),
                    notNegative(settings.compaction().maxRevisions()),
                    settings.compaction().revisionsInterval(),
                    new UndoOptions(
                            settings.undo().retention(),
                            settings.undo().maxBytes().orElse(Long.MAX_VALUE)),
                    settings.watchProgressInterval(),
                    new ScrubOptions(
                            settings.storage().scrubInterval(),
                            settings.storage().scrubBytesPerSecond()),
                    settings.storage().compareInterval(),
                    IssuerSettings.options(settings),
                    tokens(settings.login(), requiredLogin(settings, binds, tls)),
                    new Placement(
                            settings.memberZone().orElse("").strip(),
                            settings.memberHost().orElse("").strip(),
                            settings.leaderPriority()));
        } catch (IllegalArgumentException outOfRange) {
            throw new ConfigException("invalid setting: " + outOfRange.getMessage());
        }
    }

    /**
     * Returns the space limits. The default reserve has space for:
     *
     * <ul>
     *   <li>data that is not yet on the disk when the node detects that the volume is full
     *   <li>a checkpoint and the copies of a compaction
     *   <li>the journal segments of two checkpoints
     * </ul>
     */
    private static SpaceLimits space(NodeSettings settings, StorageOptions storage) {
        long usual = 3 * ((long) storage.unsavedMegabytes() << 20) + 4L * storage.segmentBytes();
        return new SpaceLimits(
                settings.storage().quota().orElse(Long.MAX_VALUE),
                settings.storage().reserve().orElse(usual),
                MemoryPlan.ofProcess().dataBytes(),
                settings.storage().dataQuota().orElse(Long.MAX_VALUE));
    }

    private static StorageOptions storage(NodeSettings.Storage settings) {
        if (settings.segmentBytes() > Integer.MAX_VALUE) {
            throw new IllegalArgumentException(
                    "paxoskv.storage.segment-bytes must be less than 2GiB, got " + settings.segmentBytes() + " bytes");
        }
        long cacheBytes = settings.cacheBytes().orElse(MemoryPlan.ofProcess().defaultCacheBytes());
        long cacheMebibytes = cacheBytes / Sizes.MIB;
        if (cacheMebibytes < 1 || cacheMebibytes > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("paxoskv.storage.cache-megabytes must be from 1 to " + Integer.MAX_VALUE
                    + " MiB, got " + cacheBytes + " bytes");
        }
        return new StorageOptions((int) settings.segmentBytes(), (int) cacheMebibytes, StorageListener.NONE)
                .withSharedDirectory(settings.sharedDirectory());
    }

    private static TokenOptions tokens(NodeSettings.Login login, RequiredLogin required) {
        Path signing = login.privateKeyFile().orElse(null);
        return new TokenOptions(
                login.ttl(),
                login.publicKeyFile()
                        .map(file -> TokenOptions.Keys.read(login.algorithm().strip(), file, signing))
                        .or(() -> login.privateKeyFile()
                                .map(file -> TokenOptions.Keys.derive(
                                        login.algorithm().strip(), file)))
                        .orElse(null),
                required,
                login.rootPasswordFile().orElse(null));
    }

    /** Without TLS, other machines reach a node only with {@code --insecure}, which admits them. */
    private static RequiredLogin requiredLogin(NodeSettings settings, Binds binds, TlsSettings.Sides tls) {
        if (settings.login().rootPasswordFile().isPresent()) {
            return RequiredLogin.BY_PASSWORD_FILE;
        }
        boolean meetsStrangers = tls.clients()
                .filter(side -> binds.admitRemoteClients(side.requiresClientCertificate()))
                .isPresent();
        return settings.login()
                .required()
                .map(isRequired -> isRequired ? RequiredLogin.BY_SETTING : RequiredLogin.NO)
                .orElse(meetsStrangers && !settings.insecure() ? RequiredLogin.BY_DEFAULT : RequiredLogin.NO);
    }

    private static long tailEntries(NodeSettings.Storage settings) {
        return settings.tailEntries().orElse(DEFAULT_TAIL_ENTRIES);
    }

    private static long notNegative(long revisions) {
        if (revisions < 0) {
            throw new IllegalArgumentException(
                    "paxoskv.compaction.max-revisions must not be negative, got " + revisions);
        }
        return revisions;
    }

    private static ReplicaOptions replica(NodeSettings settings, Consumer<String> warnings) {
        NodeSettings.Protocol protocol = settings.protocol();
        MemoryPlan memory = MemoryPlan.ofProcess();
        Tuning usual = Tuning.defaults();
        Tuning tuning = usual.withTimes(protocol.heartbeatTicks(), protocol.missedRounds(), protocol.resendTicks())
                // for the calls of both ports, and as many whose clients have given up
                .withPendingReads(Math.max(usual.pendingReads(), 4 * memory.calls()))
                .withPendingBytes((int) Math.min(usual.pendingBytes(), memory.queueBytes()));
        return new ReplicaOptions(
                tuning,
                protocol.tick(),
                Limits.DEFAULT.withMaxReadBytes(Math.min(Limits.DEFAULT.maxReadBytes(), memory.readBytes())),
                settings.requestTimeout(),
                settings.storage().checkpointBytes(),
                settings.storage().checkpointInterval(),
                new ReplicaOptions.Tail(
                        tailEntries(settings.storage()), settings.storage().tailBytes()),
                memory.queueBytes(),
                RequestSettings.largest(settings, memory, warnings));
    }

    private static Topology topology(NodeSettings settings) {
        Topology named = named(settings);
        Topology.Addresses self = named.self();
        Topology.Addresses moved = new Topology.Addresses(
                self.label(),
                settings.peerAddr()
                        .map(text -> Address.parse(text, "--peer-addr"))
                        .orElse(self.peer()),
                settings.httpAddr()
                        .map(text -> Address.parse(text, "--http-addr"))
                        .orElse(self.http()),
                settings.grpcAddr()
                        .map(text -> Address.parse(text, "--grpc-addr"))
                        .orElse(self.grpc()));
        List<Topology.Addresses> nodes = named.nodes().stream()
                .map(node -> node.label() == self.label() ? moved : node)
                .toList();
        return new Topology(named.label(), named.data(), nodes);
    }

    private static Path directoryOf(String name) {
        if (name.contains("/") || name.matches("\\.\\.?")) {
            throw new ConfigException("the name \"" + name + "\" cannot be that of a directory: set --data");
        }
        return Path.of("data", name);
    }

    private static Topology named(NodeSettings settings) {
        Optional<Path> data = settings.data().map(Path::of);
        boolean byFlags = settings.id().isPresent()
                || settings.addr().isPresent()
                || settings.peers().isPresent();
        Optional<String> members = settings.cluster().members();
        if (members.isPresent() && (byFlags || settings.clusterFile().isPresent())) {
            throw new ConfigException(
                    "paxoskv.cluster.members cannot be combined with a cluster file, --id, --addr and --peers");
        }
        if (settings.clusterFile().isPresent()) {
            if (byFlags) {
                throw new ConfigException("the cluster file cannot be combined with --id, --addr and --peers");
            }
            int index = settings.index()
                    .orElseThrow(() ->
                            new ConfigException("a cluster file needs the index of this node: set --index, from 0"));
            return ClusterFile.read(Path.of(settings.clusterFile().get()), index, data.orElse(null));
        }
        if (settings.index().isPresent()) {
            throw new ConfigException("--index needs a cluster file: set --cluster FILE");
        }
        if (byFlags) {
            int id = settings.id()
                    .orElseThrow(
                            () -> new ConfigException("--addr and --peers need the number of this node: set --id"));
            String address = settings.addr()
                    .orElseThrow(() ->
                            new ConfigException("--id needs the client gRPC address of this node, for example --addr=:"
                                    + (5000 + id % 1000)));
            return PeerFlags.read(id, address, settings.peers().orElse(""), data.orElse(Path.of("data", "id-" + id)));
        }
        Address peer = settings.peerAddr()
                .map(text -> Address.parse(text, "--peer-addr"))
                .orElse(new Address("localhost", DEFAULT_PEER_PORT));
        Path directory = data.orElseGet(
                () -> settings.name().map(NodeConfig::directoryOf).orElse(DEFAULT_DATA));
        return members.map(list -> NamedMembers.read(list, settings, directory))
                .orElseGet(() -> new Topology(1, directory, List.of(NamedMembers.own(1, peer, settings))));
    }

    /**
     * Checks that other machines reach the node only with TLS, unless {@code --insecure} is set.
     *
     * @throws ConfigException otherwise
     */
    public void requireProtection() {
        if (isUnprotected) {
            throw new ConfigException(
                    "other machines could read and change all data, because " + name()
                            + " would listen on public addresses without TLS. Set --tls-cert, --tls-key and --tls-ca, or listen"
                            + " only on this machine with --listen localhost, or allow it with --insecure (PAXOSKV_INSECURE=true)");
        }
    }

    /** Whether other machines can send requests without a client certificate while authentication is disabled. */
    public boolean admitsRemoteClientsWithoutCertificate() {
        return tokens.requiredLogin() == RequiredLogin.NO
                && binds.admitRemoteClients(
                        tls.filter(TlsOptions::requiresClientCertificate).isPresent());
    }

    /** Returns the largest request that this node admits. */
    public RequestSize largestRequest() {
        return replica.largestRequest();
    }

    /** Returns the number of this node. */
    public int label() {
        return topology.label();
    }

    /** Returns the name of this node. */
    public String name() {
        return formation.name();
    }

    /** Returns the data directory. */
    public Path dataDirectory() {
        return topology.data();
    }

    /** Returns the configured nodes, including this one. */
    public List<ListedPeer> peers() {
        return topology.listed();
    }

    /** Whether the settings name no other node, and no cluster to join. */
    public boolean isAlone() {
        return isAlone(formation);
    }

    private static boolean isAlone(FormationPlan formation) {
        return formation.list().peers().size() == 1
                && formation.mode() == FormationPlan.Mode.STATIC
                && formation.seeds().isEmpty();
    }
}
