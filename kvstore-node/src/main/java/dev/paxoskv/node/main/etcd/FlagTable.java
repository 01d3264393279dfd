package dev.paxoskv.node.main.etcd;

import static dev.paxoskv.node.main.etcd.Flag.Treatment.COPIED;
import static dev.paxoskv.node.main.etcd.Flag.Treatment.IGNORED;
import static dev.paxoskv.node.main.etcd.Flag.Treatment.MAPPED;
import static dev.paxoskv.node.main.etcd.Flag.Treatment.REJECTED;

import dev.paxoskv.client.internal.input.Spelling;
import dev.paxoskv.node.main.etcd.Flag.Row;
import dev.paxoskv.node.main.etcd.Flag.Treatment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All flags of etcd 3.5 to 3.7. A flag is written as {@code name} or {@code name=neutral}, and the neutral value shows its
 * type: {@code false}, {@code 0}, {@code 0s}, or {@code ?} if the value is optional.
 *
 * <p>{@code EtcdFlagsPageTest} generates {@code src-docs/reference/etcd-flags.md} from this table.
 */
final class FlagTable {
    static final List<Row> GENERAL = List.of(
            row(MAPPED, "config-file", "reads a YAML or JSON file, which replaces all other flags and the variables"),
            row(MAPPED, "name", "sets `name`; default `default`"),
            row(MAPPED, "data-dir", "sets `data`; default `NAME.etcd`"),
            row(MAPPED, "listen-client-urls", "sets `listen-client-urls`; default `http://localhost:2379`"),
            row(MAPPED, "listen-peer-urls", "sets `listen-peer-urls`; default `http://localhost:2380`"),
            row(COPIED, "listen-client-http-urls", "listen-client-http-urls"),
            row(COPIED, "listen-metrics-urls", "listen-metrics-urls"),
            row(MAPPED, "advertise-client-urls", "sets `advertise-client-urls`; by default the URLs to listen on"),
            row(MAPPED, "initial-advertise-peer-urls", "sets `peer-addr` to the first URL"),
            row(MAPPED, "initial-cluster", "sets `cluster.members`, with one URL of each member"),
            row(MAPPED, "initial-cluster-state", "`existing` sets `cluster.mode` to `join`"),
            row(MAPPED, "strict-reconfig-check=true", "sets `cluster.strict-reconfig-check`; default `true`"),
            row(
                    MAPPED,
                    "heartbeat-interval=100 election-timeout=1000",
                    "set `protocol.tick`, `protocol.heartbeat-ticks` and `protocol.missed-rounds`, in steps of 20 ms"),
            row(
                    MAPPED,
                    "auto-compaction-mode auto-compaction-retention",
                    "set `compaction.retention` in the mode `periodic`, or `compaction.max-revisions` in the mode"
                            + " `revision`; by default, only clients compact"),
            row(MAPPED, "quota-backend-bytes=0", "sets `storage.data-quota`; by default, the volume is the limit"),
            row(COPIED, "max-txn-ops=0", "max-txn-ops"),
            row(COPIED, "max-request-bytes=0", "max-request-bytes"),
            row(COPIED, "snapshot-catchup-entries=0", "storage.tail-entries"),
            row(COPIED, "watch-progress-notify-interval=0s", "watch.progress-interval"),
            row(MAPPED, "corrupt-check-time", "sets `storage.compare-interval`, unless it is 0"),
            row(MAPPED, "log-level", "sets the log level"),
            row(REJECTED, "force-new-cluster=false", "use `paxoskv recover` on the stopped node"),
            row(
                    REJECTED,
                    "discovery discovery-endpoints discovery-srv discovery-srv-name discovery-token",
                    "list the members in `--initial-cluster`"),
            row(REJECTED, "proxy=off", "PaxosKV has no proxy mode"),
            row(IGNORED, "initial-cluster-token", "each new cluster gets a random id"),
            row(IGNORED, "wal-dir", "the write-ahead log is in the data directory"),
            row(IGNORED, "unsafe-no-fsync=false", "each write is synced"),
            row(
                    IGNORED,
                    "snapshot-count max-snapshots max-wals",
                    "use `storage.checkpoint-bytes` for checkpoints, and `storage.tail-*` for the size of the log"),
            row(
                    IGNORED,
                    "backend-batch-interval backend-batch-limit backend-bbolt-freelist-type memory-mlock=false"
                            + " bootstrap-defrag-threshold-megabytes compaction-batch-limit compaction-sleep-interval",
                    "PaxosKV has another storage engine"),
            row(
                    IGNORED,
                    "pre-vote=true",
                    "a member always checks that it reaches a quorum before it starts an election"),
            row(
                    IGNORED,
                    "initial-election-tick-advance=true raft-read-timeout raft-write-timeout",
                    "PaxosKV has another protocol between members"),
            row(IGNORED, "max-learners", "the only limit for learners is that of 64 members"),
            row(IGNORED, "downgrade-check-time", "the call `Downgrade` accepts no version"),
            row(
                    IGNORED,
                    "compact-hash-check-time experimental-compact-hash-check-enabled=false"
                            + " experimental-initial-corrupt-check=false",
                    "members always compare their logs, and compare their keys after each `storage.compare-interval`"),
            row(
                    IGNORED,
                    "feature-gates experimental-txn-mode-write-with-shared-buffer=true",
                    "PaxosKV has no feature gates"),
            row(
                    IGNORED,
                    "experimental-enable-lease-checkpoint=false experimental-enable-lease-checkpoint-persist=false",
                    "the remaining time of leases is always in the log"),
            row(IGNORED, "experimental-stop-grpc-service-on-defrag=false", "a node serves while it defragments"),
            row(MAPPED, "grpc-keepalive-min-time", "sets `grpc-keepalive-min-time`; `0` keeps its default"),
            row(
                    IGNORED,
                    "grpc-keepalive-interval grpc-keepalive-timeout",
                    "as by default in etcd, a silent client gets a TCP keepalive after 30 seconds, and a ping after 2 hours"),
            row(IGNORED, "max-concurrent-streams", "a node adapts the limit of each connection to its load"),
            row(IGNORED, "socket-reuse-address=false", "a node can always listen again right after a restart"),
            row(IGNORED, "socket-reuse-port=false", "a node shares its ports with no other process"),
            row(
                    IGNORED,
                    "logger log-format log-outputs enable-log-rotation=false log-rotation-config-json",
                    "the log is text on standard output; configure it with `QUARKUS_LOG_*`"),
            row(
                    IGNORED,
                    "warning-apply-duration warning-unary-request-duration",
                    "a request is logged as slow after 500 ms"),
            row(IGNORED, "metrics=basic", "there is one set of metrics"),
            row(
                    IGNORED,
                    "enable-pprof=false enable-distributed-tracing=false distributed-tracing-address"
                            + " distributed-tracing-instance-id distributed-tracing-sampling-rate"
                            + " distributed-tracing-service-name",
                    "PaxosKV has neither pprof nor tracing"),
            row(
                    IGNORED,
                    "discovery-dial-timeout discovery-request-timeout discovery-keepalive-time"
                            + " discovery-keepalive-timeout discovery-fallback discovery-proxy",
                    "PaxosKV has no discovery"),
            row(
                    IGNORED,
                    "enable-v2=false experimental-enable-v2v3 v2-deprecation proxy-dial-timeout"
                            + " proxy-failure-wait proxy-read-timeout proxy-refresh-interval proxy-write-timeout",
                    "PaxosKV serves only version 3 of the API"),
            row(
                    IGNORED,
                    "cluster-active-size=? cluster-remove-delay=? cluster-sync-interval=? config=? force=?"
                            + " max-result-buffer=? max-retry-attempts=? peer-heartbeat-interval=?"
                            + " peer-election-timeout=? retry-interval=? snapshot=? v=? vv=?",
                    "obsolete in etcd too"));

    static final Row DISCOVERY_SECURITY = row(
            MAPPED,
            "discovery-cacert discovery-cert discovery-key discovery-user discovery-password"
                    + " discovery-insecure-transport=true discovery-insecure-skip-tls-verify=false",
            "has no effect: PaxosKV has no discovery");

    /** None of these is ignored if that would weaken a protection. */
    static final List<Row> SECURITY = List.of(
            row(COPIED, "cert-file", "tls.cert-file"),
            row(COPIED, "key-file", "tls.key-file"),
            row(
                    MAPPED,
                    "trusted-ca-file",
                    "sets `tls.client-ca-file` and `tls.client-cert-auth`, so that clients need a certificate, as in etcd"),
            row(
                    MAPPED,
                    "client-cert-auth=false",
                    "sets `tls.certificate-login`, so that a certificate names the user; needs `--trusted-ca-file`"),
            row(COPIED, "client-crl-file", "tls.crl-file"),
            row(COPIED, "client-cert-allowed-cn", "tls.allowed-names"),
            row(COPIED, "client-cert-allowed-hostname", "tls.allowed-hosts"),
            row(MAPPED, "auto-tls=false", "sets `tls.self-signed`, unless there is a certificate"),
            row(COPIED, "peer-cert-file", "peer-tls.cert-file"),
            row(COPIED, "peer-key-file", "peer-tls.key-file"),
            row(COPIED, "peer-trusted-ca-file", "peer-tls.ca-file"),
            row(
                    MAPPED,
                    "peer-client-cert-auth=false",
                    "needs `--peer-trusted-ca-file`; with that file, members always verify each other"),
            row(COPIED, "peer-crl-file", "peer-tls.crl-file"),
            row(COPIED, "peer-cert-allowed-cn", "peer-tls.allowed-names"),
            row(COPIED, "peer-cert-allowed-hostname", "peer-tls.allowed-hosts"),
            row(MAPPED, "peer-auto-tls=false", "sets `peer-tls.self-signed`, unless there is a certificate"),
            row(
                    MAPPED,
                    "peer-skip-client-san-verification=false",
                    "changes nothing: a node always checks that a member's certificate names its advertised host,"
                            + " and never checks the source address"),
            row(MAPPED, "self-signed-cert-validity=1", "sets `tls.self-signed-validity`"),
            row(COPIED, "cipher-suites", "tls.cipher-suites"),
            row(COPIED, "tls-min-version", "tls.min-version"),
            row(COPIED, "tls-max-version", "tls.max-version"),
            row(
                    MAPPED,
                    "host-whitelist=*",
                    "sets `allowed-hosts`; the default `*` also sets `rest-allowed-hosts` to `localhost`"),
            row(COPIED, "enable-grpc-gateway=true", "grpc-gateway"),
            // Not a flag of etcd. A release without the setting rejects the flag, but would ignore a variable and be
            // open.
            row(COPIED, "paxoskv-root-password-file", "login.root-password-file"),
            row(
                    MAPPED,
                    "auth-token=simple",
                    "`jwt` sets `login.*`, and needs `priv-key` or `pub-key`; `sign-method=HS256` is rejected, because"
                            + " tokens need a key pair"),
            row(MAPPED, "auth-token-ttl=300", "sets `login.ttl` for `simple` tokens"),
            row(MAPPED, "bcrypt-cost=10", "has no effect: passwords are hashed with PBKDF2 at a fixed cost"),
            row(MAPPED, "cors=*", "has no effect: a node accepts no requests from web pages of other origins"),
            row(MAPPED, "client-cert-file client-key-file", "has no effect: a node is never a client of its own ports"),
            row(
                    MAPPED,
                    "peer-client-cert-file peer-client-key-file",
                    "set `peer-tls.client-cert-file` and `peer-tls.client-key-file`"),
            DISCOVERY_SECURITY);

    private static final Map<String, Flag> BY_NAME = Stream.concat(GENERAL.stream(), SECURITY.stream())
            .flatMap(row -> row.flags().stream())
            .collect(Collectors.toUnmodifiableMap(Flag::name, flag -> flag));

    private FlagTable() {}

    /** Finds a flag, also by the name with {@code experimental-} that it had before etcd 3.7. */
    static Optional<Flag> find(String name) {
        return Optional.ofNullable(BY_NAME.get(name))
                .or(() -> Optional.ofNullable(BY_NAME.get(name.replaceFirst("^experimental-", ""))));
    }

    static boolean isForSecurity(Flag flag) {
        return SECURITY.stream().anyMatch(row -> row.flags().contains(flag));
    }

    /** Whether a flag says where the data is, or how much history it keeps. */
    static boolean isForData(Flag flag) {
        return flag.name().matches("data-dir|auto-compaction-.*");
    }

    /** Whether an unknown name is a misspelled flag whose default must not take its place. */
    static boolean resemblesEssential(String name) {
        return Spelling.closest(name.replace('_', '-'), BY_NAME.keySet())
                .flatMap(FlagTable::find)
                .filter(flag -> isForSecurity(flag) || isForData(flag))
                .isPresent();
    }

    /** Returns the end of a message about an unknown name; empty if no flag is similar. */
    static String suggestion(String name) {
        return Spelling.closest(name, BY_NAME.keySet())
                .map(similar -> "; did you mean " + similar + "?")
                .orElse("");
    }

    private static Row row(Treatment treatment, String flags, String effect) {
        return new Row(Stream.of(flags.split(" "))
                .map(flag -> (flag + "=").split("=", -1))
                .map(parts -> new Flag(parts[0], typeOf(parts[1]), parts[1], treatment, effect))
                .toList());
    }

    private static Flag.Type typeOf(String neutral) {
        return switch (neutral) {
            case "true", "false" -> Flag.Type.BOOLEAN;
            case "?" -> Flag.Type.OPTIONAL_TEXT;
            case "0s" -> Flag.Type.DURATION;
            default -> neutral.matches("\\d+") ? Flag.Type.NUMBER : Flag.Type.TEXT;
        };
    }
}
