package dev.paxoskv.node.server.config;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithConverter;
import io.smallrye.config.WithDefault;
import io.smallrye.config.WithName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The settings of a node, under {@code paxoskv.}.
 *
 * <p>{@code SettingsPageTest} generates {@code src-docs/reference/settings.md} from the comments and defaults of the
 * methods, so write them for users. A last paragraph that starts with "Default:" describes a computed default.
 */
@ConfigMapping(prefix = "paxoskv")
public interface NodeSettings {

    /** The cluster file, a JSON file that lists all members. It needs {@code index}. */
    Optional<String> clusterFile();

    /** The index of this node in the cluster file, from 0. */
    OptionalInt index();

    /** The number of this node, from 1. Use it with {@code addr} and {@code peers}. */
    OptionalInt id();

    /** The client gRPC address of this node. */
    Optional<String> addr();

    /** The numbers and client gRPC addresses of the other nodes, such as {@code 2=host:5002,3=host:5003}. */
    Optional<String> peers();

    /**
     * The name of this node. It has at most 253 characters, and is unique in a cluster. In the modes {@code join} and
     * {@code managed}, a node needs a name or a number.
     *
     * <p>Default: {@code n} and the number of the node.
     */
    Optional<String> name();

    /** The zone in which this node runs: up to 253 characters of {@code A-Z a-z 0-9 . : / _ -}. */
    Optional<String> memberZone();

    /**
     * The machine on which this node runs, in the same format as {@code member-zone}.
     *
     * <p>Default: the host of the peer address.
     */
    Optional<String> memberHost();

    /** A number from 0 to 1000. The healthy voter with the highest priority becomes the leader. */
    @WithDefault("0")
    int leaderPriority();

    /**
     * The data directory.
     *
     * <p>Default: the directory in the cluster file; {@code data/id-N} with {@code --id=N}; {@code data/NAME} with
     * {@code --name=NAME}; otherwise {@code data/single}.
     */
    Optional<String> data();

    /**
     * The address at which the other members reach this node.
     *
     * <p>Default: this node's entry in the list of members, the port of {@code addr} - 2000, or {@code localhost:3000}.
     */
    Optional<String> peerAddr();

    /**
     * The address at which HTTP clients reach this node.
     *
     * <p>Default: {@code store} in the cluster file, or the peer port + 1000. With {@code listen-client-urls}, the node
     * serves HTTP on its client ports instead.
     */
    Optional<String> httpAddr();

    /**
     * The address at which gRPC clients reach this node.
     *
     * <p>Default: {@code grpc} in the cluster file, {@code addr}, the first client URL, or the peer port + 2000.
     */
    Optional<String> grpcAddr();

    /**
     * The address of this machine on which all three ports listen.
     *
     * <p>Default: loopback if the node's own address is a loopback address, otherwise all interfaces.
     */
    Optional<String> listen();

    /** The URLs on which the node serves gRPC and HTTP clients, in place of the client gRPC port. */
    Optional<List<String>> listenClientUrls();

    /** More URLs on which the node serves HTTP clients, without gRPC. */
    Optional<List<String>> listenClientHttpUrls();

    /** The URLs on which the node listens for other members, in place of the peer port. */
    Optional<List<String>> listenPeerUrls();

    /** More URLs on which the node serves only probes and metrics. */
    Optional<List<String>> listenMetricsUrls();

    /**
     * Up to 32 URLs that etcd's member list shows for this member.
     *
     * <p>Default: derived from {@code grpc-addr}.
     */
    Optional<List<String>> advertiseClientUrls();

    /** Whether other machines may connect without TLS. They can then read and change all data. */
    @WithDefault("false")
    @WithConverter(StrictBoolean.class)
    boolean insecure();

    /**
     * More host names that HTTP clients may use for this node, such as {@code kv.example.org,*.example.org}. {@code *}
     * allows any name.
     */
    Optional<List<String>> allowedHosts();

    /**
     * Those of the {@code allowed-hosts} that the REST API also accepts in plain text while authentication is disabled.
     *
     * <p>Default: all of them.
     */
    Optional<List<String>> restAllowedHosts();

    /**
     * Whether the HTTP port serves Swagger UI at {@code /q/swagger-ui}, where you can try the REST API.
     *
     * <p>Default: {@code true} if the HTTP port listens only on loopback.
     */
    @WithConverter(StrictBoolean.class)
    Optional<Boolean> swaggerUi();

    /** Whether the HTTP port serves the web console at {@code /ui/}. */
    @WithDefault("true")
    @WithConverter(StrictBoolean.class)
    boolean console();

    /**
     * Whether the HTTP port also serves gRPC. Turn it off behind an HTTP/2 proxy that controls access by the paths of
     * the REST API.
     */
    @WithDefault("true")
    @WithConverter(StrictBoolean.class)
    boolean grpcOnHttpPort();

    /** Whether the client gRPC port serves etcd's JSON gateway at {@code /v3/}. */
    @WithDefault("true")
    @WithConverter(StrictBoolean.class)
    boolean grpcGateway();

    /**
     * The shortest permitted time between two keepalive pings. The client gRPC port disconnects a client that keeps
     * sending them more often.
     */
    @WithDefault("5s")
    @WithConverter(DurationSetting.class)
    Duration grpcKeepaliveMinTime();

    /**
     * The storage engine: {@code mvstore} or {@code memory}. With {@code memory}, the node loses all data when it
     * stops.
     */
    @WithDefault("mvstore")
    String engine();

    /** How long the node tries to complete a request of a client. */
    @WithDefault("5s")
    @WithConverter(DurationSetting.class)
    Duration requestTimeout();

    /** The maximum size of the keys and values in one request, up to {@code 10MiB}. */
    @WithDefault("1536KiB")
    @WithConverter(SizeSetting.class)
    long maxRequestBytes();

    /** The maximum number of comparisons in a transaction, and of operations in each of its branches, up to 16,384. */
    @WithDefault("128")
    long maxTxnOps();

    /**
     * The alpha window: the number of log entries after which a change of the members takes effect. It applies only
     * when a new cluster is created.
     */
    @WithDefault("1024")
    int alpha();

    /** The TLS settings of the ports. */
    Tls tls();

    /** Separate TLS settings for peers. */
    PeerTls peerTls();

    /** The tokens that a login returns. */
    Login login();

    /**
     * The time between two progress notifications of an idle watch that requests them, at least {@code 100ms}.
     * {@code 0} means a fifth of {@code compaction.retention}, but at most {@code 10m}.
     */
    @WithName("watch.progress-interval")
    @WithDefault("0")
    @WithConverter(DurationSetting.class)
    Duration watchProgressInterval();

    /** An OpenID Connect provider whose tokens clients can log in with. */
    Oidc oidc();

    /** Kubernetes service accounts whose tokens clients can log in with. */
    ServiceAccount serviceAccount();

    /** The file to which the node writes the audit log. Without it, the node writes no audit log. */
    Optional<Path> auditFile();

    /** The settings for forming or joining a cluster. */
    Cluster cluster();

    /** The storage settings. */
    Storage storage();

    /** The timing of the protocol. */
    Protocol protocol();

    /** When old revisions are deleted. */
    Compaction compaction();

    /** The undo history. */
    Undo undo();

    /** How long old values stay available for an undo, beyond compactions. */
    interface Undo {

        /**
         * How long a member keeps the previous value of each change, and therefore how far back you can undo it. It needs a unit.
         * {@code 0} turns the undo history off, and deletes it.
         */
        @WithDefault("7d")
        @WithConverter(DurationSetting.class)
        Duration retention();

        /**
         * The most space for the undo history. With or without this setting, it takes at most a quarter of the space that the
         * data leaves free on the volume.
         */
        @WithConverter(SizeSetting.class)
        Optional<Long> maxBytes();
    }

    /** When old revisions are deleted. */
    interface Compaction {

        /**
         * How long a revision stays readable after a newer one has replaced it, for reads and watches. It needs a
         * unit. {@code 0} means no limit.
         */
        @WithDefault("5m")
        @WithConverter(DurationSetting.class)
        Duration retention();

        /**
         * The number of revisions that a compaction keeps. The compaction starts when the store has 1.25 times this
         * number. {@code 0} means no limit. If {@code compaction.retention} is 0 too, only clients compact, and the
         * data grows without limit unless they do.
         */
        @WithDefault("1000000")
        long maxRevisions();

        /**
         * If it is not {@code 0}, the compactions for {@code compaction.max-revisions} run at this interval, instead of
         * when the store has 1.25 times that number.
         */
        @WithDefault("0")
        @WithConverter(DurationSetting.class)
        Duration revisionsInterval();
    }

    /** The TLS settings of the ports. The PEM files are reloaded when they change. */
    interface Tls {

        /**
         * The certificate of this node, followed by intermediate CA certificates. With a certificate and its key, all
         * ports use TLS.
         */
        Optional<Path> certFile();

        /** The private key for {@code tls.cert-file}. */
        Optional<Path> keyFile();

        /**
         * The CA certificates that verify members. They also verify clients, unless {@code tls.client-ca-file} is set.
         */
        Optional<Path> caFile();

        /**
         * The only CA certificates that verify clients.
         *
         * <p>Default: {@code tls.ca-file}.
         */
        Optional<Path> clientCaFile();

        /** Certificate revocation lists (CRLs) for members and clients. */
        Optional<Path> crlFile();

        /** Whether both client ports require a client certificate (mTLS). Probes and metrics need none. */
        @WithDefault("false")
        @WithConverter(StrictBoolean.class)
        boolean clientCertAuth();

        /**
         * {@code required} or {@code optional}. With {@code optional}, the node also accepts plain text, so that you
         * can enable TLS in a running cluster.
         */
        @WithDefault("required")
        String mode();

        /**
         * Whether administration needs the client certificate of the user {@code root}, even while authentication is
         * disabled.
         *
         * <p>Default: {@code true}; {@code false} with {@code --tls-mode optional}, or if no certificate can name a
         * user.
         */
        @WithConverter(StrictBoolean.class)
        Optional<Boolean> protectAdministration();

        /**
         * If set, a certificate must have one of these common names. It needs {@code tls.client-cert-auth}.
         *
         * <p>Default: any name.
         */
        Optional<List<String>> allowedNames();

        /**
         * If set, a certificate must be valid for one of these hosts. It needs {@code tls.client-cert-auth}.
         *
         * <p>Default: any host.
         */
        Optional<List<String>> allowedHosts();

        /** Whether a client is logged in as the user that its certificate names. */
        @WithDefault("true")
        @WithConverter(StrictBoolean.class)
        boolean certificateLogin();

        /**
         * Whether the node creates a self-signed certificate for clients, in memory, at each start. Connections are
         * then encrypted, but anyone can impersonate this node.
         */
        @WithDefault("false")
        @WithConverter(StrictBoolean.class)
        boolean selfSigned();

        /** How long a self-signed certificate is valid. The node renews it. */
        @WithDefault("365d")
        @WithConverter(DurationSetting.class)
        Duration selfSignedValidity();

        /** The oldest permitted version of TLS, for clients and peers. */
        @WithDefault("TLS1.2")
        String minVersion();

        /** The newest permitted version of TLS, for clients and peers. */
        @WithDefault("TLS1.3")
        String maxVersion();

        /**
         * The permitted cipher suites for clients and peers, by their IANA names. If the list has no suite of TLS 1.3,
         * that version keeps all of its suites.
         *
         * <p>Default: those of Java.
         */
        Optional<List<String>> cipherSuites();

        /** How often the node checks its TLS files for changes, which it loads without a restart. */
        @WithDefault("10s")
        @WithConverter(DurationSetting.class)
        Duration reloadInterval();
    }

    /** Separate TLS settings for peers. With any of them, the files and names in {@link Tls} are only for clients. */
    interface PeerTls {

        /** With {@code false}, members use plain text among themselves, although clients use TLS. */
        @WithDefault("true")
        @WithConverter(StrictBoolean.class)
        boolean enabled();

        /** The certificate that this node shows to other members, followed by intermediate CA certificates. */
        Optional<Path> certFile();

        /** The private key for {@code peer-tls.cert-file}. */
        Optional<Path> keyFile();

        /**
         * A second certificate, for the connections that this node opens to other members.
         *
         * <p>Default: {@code peer-tls.cert-file}.
         */
        Optional<Path> clientCertFile();

        /**
         * The private key for {@code peer-tls.client-cert-file}.
         *
         * <p>Default: {@code peer-tls.key-file}.
         */
        Optional<Path> clientKeyFile();

        /** The CA certificates that verify members. */
        Optional<Path> caFile();

        /** Certificate revocation lists (CRLs) for members. */
        Optional<Path> crlFile();

        /**
         * If set, the certificate of a member must have one of these common names.
         *
         * <p>Default: any name.
         */
        Optional<List<String>> allowedNames();

        /**
         * If set, the certificate of a member must be valid for one of these hosts.
         *
         * <p>Default: any host.
         */
        Optional<List<String>> allowedHosts();

        /**
         * Whether the node creates a self-signed certificate for peers, in memory, at each start, and verifies no
         * member. Connections are then encrypted, but anyone can impersonate a member.
         */
        @WithDefault("false")
        @WithConverter(StrictBoolean.class)
        boolean selfSigned();
    }

    /** Logins, and the tokens that they return. */
    interface Login {

        /**
         * Whether the node rejects clients until authentication is enabled. Until then, it serves only a client with
         * the certificate of the user {@code root}.
         *
         * <p>Default: {@code true} if other machines can connect without a client certificate, unless {@code insecure}
         * is set.
         */
        @WithConverter(StrictBoolean.class)
        Optional<Boolean> required();

        /**
         * A file with the password of the user {@code root}. The node sets this password, and enables authentication.
         * It implies {@code login.required}.
         */
        Optional<Path> rootPasswordFile();

        /** How long the token that a login returns is valid. */
        @WithDefault("5m")
        @WithConverter(DurationSetting.class)
        Duration ttl();

        /**
         * The public key or certificate (PEM) that verifies JSON Web Tokens (JWT) in etcd's format.
         *
         * <p>Default: derived from {@code login.private-key-file}.
         */
        Optional<Path> publicKeyFile();

        /** The private key (PEM) that signs JSON Web Tokens in etcd's format. */
        Optional<Path> privateKeyFile();

        /**
         * The signature algorithm of JSON Web Tokens: {@code RS}, {@code PS} or {@code ES}, followed by {@code 256},
         * {@code 384} or {@code 512}; or {@code EdDSA}.
         */
        @WithDefault("RS256")
        String algorithm();
    }

    /** An OpenID Connect provider whose tokens clients can log in with. */
    interface Oidc {

        /** The URL of the OpenID Connect provider, which is the claim {@code iss} of its tokens. */
        Optional<String> issuerUrl();

        /** The client id of this cluster at the provider, which is the claim {@code aud} of the tokens. */
        Optional<String> clientId();

        /** The claim that contains the name of the user. */
        @WithDefault("sub")
        String usernameClaim();

        /** The prefix that the node adds to user names. {@code -} means no prefix. */
        @WithDefault("oidc:")
        String usernamePrefix();

        /** The claim that contains the groups of the user. */
        Optional<String> groupsClaim();

        /**
         * The prefix that the node adds to group names. {@code -} means no prefix. With a claim for groups, it must
         * differ from the prefix of users, so set one such as {@code oidc-group:}.
         */
        @WithDefault("oidc:")
        String groupsPrefix();

        /**
         * The CA certificates (PEM) that verify the provider's server.
         *
         * <p>Default: the trust store of the JVM.
         */
        Optional<Path> caFile();

        /**
         * A file or URL with the provider's public keys (JWKS).
         *
         * <p>Default: the URL that the provider names.
         */
        Optional<String> keys();
    }

    /** Kubernetes service accounts whose tokens clients can log in with. */
    interface ServiceAccount {

        /**
         * The issuer of the Kubernetes cluster, which is the claim {@code iss} of the tokens of its service accounts.
         */
        Optional<String> issuer();

        /** The audience that these tokens must have in the claim {@code aud}. */
        @WithDefault("paxoskv")
        String audience();

        /** A file or URL with the issuer's public keys (JWKS). */
        @WithDefault("https://kubernetes.default.svc/openid/v1/jwks")
        String keys();
    }

    /** The settings for forming or joining a cluster. */
    interface Cluster {

        /**
         * How a node without a cluster gets one. With {@code static}, it forms a cluster with the listed nodes. With
         * {@code managed}, it waits for a bootstrap request. In every mode you can add it to an existing cluster, and
         * with {@code join} it only waits for that. The option {@code --join} selects {@code join}.
         */
        @WithDefault("static")
        String mode();

        /**
         * The names and peer addresses of all nodes, including this one, in any order, such as
         * {@code a=host-a:3000,b=host-b:3000}.
         */
        Optional<String> members();

        /** Whether etcd's API rejects the changes of members that etcd considers a risk to the quorum. */
        @WithDefault("false")
        @WithConverter(StrictBoolean.class)
        boolean strictReconfigCheck();

        /**
         * How long a node with an empty data directory listens for members of an existing cluster before it creates a
         * new cluster.
         *
         * <p>Default: {@code 3s} if the node lists only itself, with a peer address that is not loopback; otherwise
         * {@code 0s}.
         */
        @WithConverter(DurationSetting.class)
        Optional<Duration> foundingDelay();

        /**
         * Whether the process exits when the node is excluded because its member was removed, or because its data
         * directory was wiped or rolled back. {@code paxoskv etcd} sets {@code true}.
         */
        @WithDefault("false")
        @WithConverter(StrictBoolean.class)
        boolean exitWhenExcluded();

        /**
         * The peer addresses of up to 64 nodes that this node asks for an existing cluster, such as
         * {@code host-a:3000,host-b:3000}.
         *
         * <p>Default: the other listed nodes.
         */
        Optional<String> seeds();
    }

    /** The storage settings. */
    interface Storage {

        /** The size of a preallocated segment of the journal (the write-ahead log), at least {@code 64KiB}. */
        @WithDefault("16MiB")
        @WithConverter(SizeSetting.class)
        long segmentBytes();

        /**
         * The size of the cache for stored data, in whole MiB. A number without a unit counts MiB.
         *
         * <p>Default: {@code 64}; less with a heap below 512 MiB.
         */
        @WithName("cache-megabytes")
        @WithConverter(SizeSetting.PlainMebibytes.class)
        Optional<Long> cacheBytes();

        /**
         * The node writes a checkpoint after it has written this much to the journal. The size limits how much journal
         * a start replays, and how much heap a checkpoint needs.
         */
        @WithDefault("16MiB")
        @WithConverter(SizeSetting.class)
        long checkpointBytes();

        /** The node also writes a checkpoint after this time, if anything has changed. */
        @WithDefault("30s")
        @WithConverter(DurationSetting.class)
        Duration checkpointInterval();

        /**
         * The maximum size of the data on the volume.
         *
         * <p>Default: the size of the volume minus the reserve.
         */
        @WithConverter(SizeSetting.class)
        Optional<Long> quota();

        /** The maximum size of the keys, the values and their history. The log does not count. */
        @WithConverter(SizeSetting.class)
        Optional<Long> dataQuota();

        /**
         * The space on the volume that only deletes, compaction, checkpoints and restarts may use, at most a quarter of
         * the volume. The node adds the space that it needs to delete all keys.
         *
         * <p>Default: an eighth of the heap (at most 192 MiB), plus 4 times {@code storage.segment-bytes}.
         */
        @WithConverter(SizeSetting.class)
        Optional<Long> reserve();

        /**
         * The number of applied log entries that the node keeps for lagging members. A member that lags further behind
         * gets a snapshot.
         *
         * <p>Default: {@code 100000}.
         */
        OptionalLong tailEntries();

        /**
         * The maximum size of the applied log entries that the node keeps. The node reads all of them when it starts.
         */
        @WithDefault("64MiB")
        @WithConverter(SizeSetting.class)
        long tailBytes();

        /** The time between two scrubs. A scrub reads the stored data to find corruption. {@code 0} disables scrubs. */
        @WithDefault("168h")
        @WithConverter(DurationSetting.class)
        Duration scrubInterval();

        /** The maximum rate at which a scrub reads. */
        @WithDefault("16MiB")
        @WithConverter(SizeSetting.class)
        long scrubBytesPerSecond();

        /**
         * The pause between two comparisons of the members' stored data. The cluster uses the shortest interval of all
         * members. With {@code 0}, this node schedules no comparison, but takes part in those of other members.
         */
        @WithDefault("6h")
        @WithConverter(DurationSetting.class)
        Duration compareInterval();

        /**
         * Whether a new data directory may contain other files, if they do not look like the data of a store.
         * {@code paxoskv etcd} sets {@code true}.
         */
        @WithDefault("false")
        @WithConverter(StrictBoolean.class)
        boolean sharedDirectory();
    }

    /** The timing of the protocol. */
    interface Protocol {

        /** The length of a tick, which is the unit of the other protocol settings. */
        @WithDefault("20ms")
        @WithConverter(DurationSetting.class)
        Duration tick();

        /**
         * The number of ticks in a round. In each round, the leader sends a heartbeat, and each node polls the other
         * nodes.
         */
        @WithDefault("5")
        int heartbeatTicks();

        /** The election timeout. The members replace a leader that has been silent for this many rounds. */
        @WithDefault("3")
        int missedRounds();

        /**
         * The number of ticks after which the node retransmits an unanswered message. For a slow member, it waits
         * longer before it retransmits log entries.
         */
        @WithDefault("10")
        int resendTicks();
    }
}
