package dev.paxoskv.node.config;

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

/** The settings of a node, under {@code paxoskv.}. {@code src-docs/reference/configuration.md} describes them. */
@ConfigMapping(prefix = "paxoskv")
public interface NodeSettings {

    /** A JSON file that lists the cluster; requires {@link #index()}. */
    Optional<String> clusterFile();

    /** The index of this node in the cluster file, from 0. */
    OptionalInt index();

    /** The number of this node, from 1; used with {@link #addr()} and {@link #peers()}. */
    OptionalInt id();

    /** The client gRPC address of this node. */
    Optional<String> addr();

    /** The numbers and client gRPC addresses of the other nodes: {@code 2=host:5002,3=host:5003}. */
    Optional<String> peers();

    /** The name of this node; by default {@code n} and its number. */
    Optional<String> name();

    /** The zone in which this node runs. */
    Optional<String> memberZone();

    /** The machine on which it runs; by default the host of its peer address. */
    Optional<String> memberHost();

    /** The leadership moves to the healthy voter with the highest priority. */
    @WithDefault("0")
    int leaderPriority();

    /** The data directory. */
    Optional<String> data();

    /** The address for peers; by default it follows from another address. */
    Optional<String> peerAddr();

    /** The address for HTTP; by default it follows from another address. */
    Optional<String> httpAddr();

    /** The address for gRPC clients; by default it follows from another address. */
    Optional<String> grpcAddr();

    /** The local address on which all three servers listen, regardless of the public addresses. */
    Optional<String> listen();

    /** The URLs on which the node listens for clients, instead of its client gRPC address. */
    Optional<List<String>> listenClientUrls();

    /** The URLs on which it serves HTTP clients, without gRPC. */
    Optional<List<String>> listenClientHttpUrls();

    /** The URLs on which it listens for peers, instead of its peer address. */
    Optional<List<String>> listenPeerUrls();

    /** The URLs on which it serves only probes and metrics. */
    Optional<List<String>> listenMetricsUrls();

    /** The URLs that etcd's clients get for this member. */
    Optional<List<String>> advertiseClientUrls();

    /** Whether the servers may listen beyond the loopback interface without TLS. */
    @WithDefault("false")
    @WithConverter(StrictBoolean.class)
    boolean insecure();

    /** More host names that HTTP clients may use for this node: {@code kv.example.org,*.example.org}; * for any. */
    Optional<List<String>> allowedHosts();

    /** Whether the HTTP port serves web pages to try the API; by default, if only this machine can connect. */
    @WithConverter(StrictBoolean.class)
    Optional<Boolean> swaggerUi();

    /** Whether the HTTP port serves the web console. */
    @WithDefault("true")
    @WithConverter(StrictBoolean.class)
    boolean console();

    /** Whether the HTTP port serves etcd's gRPC services too. */
    @WithDefault("true")
    @WithConverter(StrictBoolean.class)
    boolean grpcOnHttpPort();

    /** The shortest time between two pings of a gRPC client that the node permits. */
    @WithDefault("5s")
    @WithConverter(DurationSetting.class)
    Duration grpcKeepaliveMinTime();

    /** Whether bodies with a {@code Content-Encoding} are decompressed; otherwise they are stored as sent. */
    @WithDefault("false")
    @WithConverter(StrictBoolean.class)
    boolean decompressBodies();

    /** The storage engine: {@code mvstore}, or {@code memory} for temporary data. */
    @WithDefault("mvstore")
    String engine();

    /** The timeout of client requests. */
    @WithDefault("5s")
    @WithConverter(DurationSetting.class)
    Duration requestTimeout();

    /** The size of the keys and values of a request. */
    @WithDefault("1536KiB")
    @WithConverter(SizeSetting.class)
    long maxRequestBytes();

    /** The number of comparisons, or of operations in a branch, of a transaction. */
    @WithDefault("128")
    long maxTxnOps();

    /** The alpha window of a new cluster, in slots. */
    @WithDefault("1024")
    int alpha();

    /** The TLS settings of the ports. */
    Tls tls();

    /** Separate TLS settings for peers. */
    PeerTls peerTls();

    /** The tokens that a login returns. */
    Login login();

    /** The time between two progress notifications of an idle watch that requests them; 0 to follow the retention. */
    @WithName("watch.progress-interval")
    @WithDefault("0")
    @WithConverter(DurationSetting.class)
    Duration watchProgressInterval();

    /** An OpenID Connect provider whose tokens clients can log in with. */
    Oidc oidc();

    /** Kubernetes service accounts whose tokens clients can log in with. */
    ServiceAccount serviceAccount();

    /** The file for the audit log; none if missing. */
    Optional<Path> auditFile();

    /** The settings for forming or joining a cluster. */
    Cluster cluster();

    /** The storage settings. */
    Storage storage();

    /** The timing of the protocol. */
    Protocol protocol();

    /** When old revisions are deleted. */
    Compaction compaction();

    /** When old revisions are deleted. */
    interface Compaction {

        /** The retention time of an old revision; 0 for no limit. */
        @WithDefault("5m")
        @WithConverter(DurationSetting.class)
        Duration retention();

        /** The number of revisions that stay readable; 0 for no limit. */
        @WithDefault("1000000")
        long maxRevisions();

        /** The time between two compactions by that number; 0 to compact when it is exceeded by a quarter. */
        @WithDefault("0")
        @WithConverter(DurationSetting.class)
        Duration revisionsInterval();
    }

    /** The TLS settings of the ports. The PEM files are reloaded when they change. */
    interface Tls {

        /** The node's certificate, followed by intermediate CA certificates. */
        Optional<Path> certFile();

        /** Its private key. */
        Optional<Path> keyFile();

        /** The CA certificates that verify members, and by default clients. */
        Optional<Path> caFile();

        /** The only CA certificates that verify clients. */
        Optional<Path> clientCaFile();

        /** Certificate revocation lists for members and clients. */
        Optional<Path> crlFile();

        /** Whether both client ports require a client certificate, except for probes and metrics. */
        @WithDefault("false")
        @WithConverter(StrictBoolean.class)
        boolean clientCertAuth();

        /** {@code required}, or {@code optional} to enable TLS in a running cluster. */
        @WithDefault("required")
        String mode();

        /**
         * Whether administration needs the certificate of the user root even while authentication is disabled; by default, if
         * all clients use TLS.
         */
        @WithConverter(StrictBoolean.class)
        Optional<Boolean> protectAdministration();

        /** The common names of which a certificate needs one. */
        Optional<List<String>> allowedNames();

        /** The hosts for one of which a certificate must be valid. */
        Optional<List<String>> allowedHosts();

        /** Whether a client is the user that its certificate names. */
        @WithDefault("true")
        @WithConverter(StrictBoolean.class)
        boolean certificateLogin();

        /** Whether the node creates its certificate for clients. */
        @WithDefault("false")
        @WithConverter(StrictBoolean.class)
        boolean selfSigned();

        /** How long a self-signed certificate is valid. */
        @WithDefault("365d")
        @WithConverter(DurationSetting.class)
        Duration selfSignedValidity();

        /** The oldest version of TLS, for clients and peers. */
        @WithDefault("TLS1.2")
        String minVersion();

        /** The newest version. */
        @WithDefault("TLS1.3")
        String maxVersion();

        /** The allowed cipher suites, for clients and peers. */
        Optional<List<String>> cipherSuites();

        /** The interval at which the files are checked for changes. */
        @WithDefault("10s")
        @WithConverter(DurationSetting.class)
        Duration reloadInterval();
    }

    /** Separate TLS settings for peers. With any of them, the files and names in {@link Tls} are only for clients. */
    interface PeerTls {

        /** False for plain text between members, although clients use TLS. */
        @WithDefault("true")
        @WithConverter(StrictBoolean.class)
        boolean enabled();

        /** The node's certificate, followed by intermediate CA certificates. */
        Optional<Path> certFile();

        /** Its private key. */
        Optional<Path> keyFile();

        /** A second certificate, for the connections that the node opens to other members. */
        Optional<Path> clientCertFile();

        /** Its private key. */
        Optional<Path> clientKeyFile();

        /** The CA certificates that verify members. */
        Optional<Path> caFile();

        /** Certificate revocation lists for members. */
        Optional<Path> crlFile();

        /** The common names of which a certificate needs one. */
        Optional<List<String>> allowedNames();

        /** The hosts for one of which a certificate must be valid. */
        Optional<List<String>> allowedHosts();

        /** Whether the node creates its certificate, and verifies no member. */
        @WithDefault("false")
        @WithConverter(StrictBoolean.class)
        boolean selfSigned();
    }

    /** Logins, and the tokens that they return. */
    interface Login {

        /** Whether the node serves only the certificate of the user root until authentication is enabled. */
        @WithDefault("false")
        @WithConverter(StrictBoolean.class)
        boolean required();

        /** A file with the password of the user root. The node applies it and enables authentication, and is closed until then. */
        Optional<Path> rootPasswordFile();

        /** How long a token is valid. */
        @WithDefault("5m")
        @WithConverter(DurationSetting.class)
        Duration ttl();

        /** The public key or certificate that verifies JSON Web Tokens in etcd's format. */
        Optional<Path> publicKeyFile();

        /** The private key that signs them. */
        Optional<Path> privateKeyFile();

        /** The algorithm of their signature. */
        @WithDefault("RS256")
        String algorithm();
    }

    /** An OpenID Connect provider whose tokens clients can log in with. */
    interface Oidc {

        /** The URL of the provider, which is the claim {@code iss} of its tokens. */
        Optional<String> issuerUrl();

        /** The client id of this cluster at the provider, which is the claim {@code aud}. */
        Optional<String> clientId();

        /** The claim with the name of the user. */
        @WithDefault("sub")
        String usernameClaim();

        /** The prefix for user names; {@code -} for no prefix. */
        @WithDefault("oidc:")
        String usernamePrefix();

        /** The claim with the groups of the user. */
        Optional<String> groupsClaim();

        /** The prefix for group names; {@code -} for no prefix. */
        @WithDefault("oidc:")
        String groupsPrefix();

        /** The CA certificates that verify the provider's server. */
        Optional<Path> caFile();

        /** A file or URL with the provider's public keys (JWKS); by default the provider says where they are. */
        Optional<String> keys();
    }

    /** Kubernetes service accounts whose tokens clients can log in with. */
    interface ServiceAccount {

        /** The issuer of the Kubernetes cluster, which is the claim {@code iss} of the tokens. */
        Optional<String> issuer();

        /** The claim {@code aud} of tokens for this cluster. */
        @WithDefault("paxoskv")
        String audience();

        /** A file or URL with the public keys of the issuer (JWKS). */
        @WithDefault("https://kubernetes.default.svc/openid/v1/jwks")
        String keys();
    }

    /** The settings for forming or joining a cluster. */
    interface Cluster {

        /** {@code static}, {@code join} or {@code managed}. */
        @WithDefault("static")
        String mode();

        /** The names and peer addresses of all nodes, including this one: {@code a=host:3000,b=host:3001}. */
        Optional<String> members();

        /** Whether changes of the members are rejected if they endanger the quorum. */
        @WithDefault("false")
        @WithConverter(StrictBoolean.class)
        boolean strictReconfigCheck();

        /** How long a node with an empty directory listens for members of an existing cluster before it founds one. */
        @WithDefault("0s")
        @WithConverter(DurationSetting.class)
        Duration foundingDelay();

        /** Whether the process ends when its member was removed, or its directory was wiped or rolled back. */
        @WithDefault("false")
        @WithConverter(StrictBoolean.class)
        boolean exitWhenExcluded();

        /** Whether the node raises the feature level for reserved members before the first one needs it. */
        @WithDefault("false")
        @WithConverter(StrictBoolean.class)
        boolean prepareReservations();

        /** Peer addresses of nodes that may know a cluster: {@code host:3000,host:3001}. */
        Optional<String> seeds();
    }

    /** The storage settings. */
    interface Storage {

        /** The size of a journal segment in bytes. */
        @WithDefault("16777216")
        @WithConverter(SizeSetting.class)
        long segmentBytes();

        /** The size of the cache for stored data in bytes; a number without a unit counts MiB. By default, it follows the heap. */
        @WithName("cache-megabytes")
        @WithConverter(SizeSetting.PlainMebibytes.class)
        Optional<Long> cacheBytes();

        /** The number of journal bytes after which a checkpoint is written. */
        @WithDefault("16777216")
        @WithConverter(SizeSetting.class)
        long checkpointBytes();

        /** The time after which a checkpoint is written, if there were changes. */
        @WithDefault("30s")
        @WithConverter(DurationSetting.class)
        Duration checkpointInterval();

        /** The maximum size of the data; by default the size of the volume minus the reserve. */
        @WithConverter(SizeSetting.class)
        Optional<Long> quota();

        /** The maximum size of the keys, the values and their history, without the log. */
        @WithConverter(SizeSetting.class)
        Optional<Long> dataQuota();

        /** The bytes of the volume that new data cannot use. */
        @WithConverter(SizeSetting.class)
        Optional<Long> reserve();

        /** The number of applied entries that stay in the log for lagging members; 100,000 by default. */
        OptionalLong tailEntries();

        /** A deprecated alias of {@link #tailEntries()}, which takes precedence. */
        OptionalLong tailSlots();

        /** The maximum size of these entries in bytes. */
        @WithDefault("67108864")
        @WithConverter(SizeSetting.class)
        long tailBytes();

        /** The time between two scrubs; 0 for no scrubs. */
        @WithDefault("168h")
        @WithConverter(DurationSetting.class)
        Duration scrubInterval();

        /** The maximum read rate of a scrub, in bytes per second. */
        @WithDefault("16777216")
        @WithConverter(SizeSetting.class)
        long scrubBytesPerSecond();

        /** The pause between two comparisons of the stored data with the other members; with 0, this node schedules none. */
        @WithDefault("6h")
        @WithConverter(DurationSetting.class)
        Duration compareInterval();

        /** Whether a new data directory may contain the files of other programs. */
        @WithDefault("false")
        @WithConverter(StrictBoolean.class)
        boolean sharedDirectory();
    }

    /** The timing of the protocol. */
    interface Protocol {

        /** The length of a tick. */
        @WithDefault("20ms")
        @WithConverter(DurationSetting.class)
        Duration tick();

        /** The number of ticks between heartbeats, and between rounds of an election. */
        @WithDefault("5")
        int heartbeatTicks();

        /** The number of rounds without a sign of the leader after which members elect a new one. */
        @WithDefault("3")
        int missedRounds();

        /** The number of ticks after which an unanswered message is retransmitted. */
        @WithDefault("10")
        int resendTicks();
    }
}
