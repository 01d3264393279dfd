package dev.paxoskv.node.architecture;

import static java.util.Map.entry;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Defines which packages and libraries each package may use. To change the package layout, change this table.
 *
 * <p>Packages are named relative to the root. A subpackage that has no row of its own belongs to the row of the nearest
 * package above it.
 */
final class PackageTable {

    /** The allowed dependencies of each package, besides itself. */
    private static final Map<String, Set<String>> MAY_USE = Map.ofEntries(
            entry("paxos.model", Set.of("feature")),
            entry("paxos.message", Set.of("paxos.model", "feature")),
            entry("paxos", Set.of("paxos.model", "paxos.message", "feature")),
            entry("paxos.formation", Set.of("paxos.model", "feature", "shell")),
            entry("paxos.standing", Set.of("paxos.model", "paxos.formation")),
            entry("paxos.preference", Set.of("paxos.model")),
            entry("paxos.session", Set.of("paxos.model", "paxos.message", "paxos")),
            entry("statemachine", Set.of("packed", "feature")),
            // storage returns recovered data in a record of the core
            entry("storage", Set.of("paxos.model", "paxos", "statemachine", "memory", "packed", "shell")),
            entry("storage.mvstore", Set.of("paxos.model", "paxos", "statemachine", "storage", "memory", "host")),
            entry("storage.memory", Set.of("paxos.model", "paxos", "statemachine", "storage", "memory")),
            entry("snapshot", Set.of("paxos.model", "statemachine", "feature", "storage")),
            entry("snapshot.etcd", Set.of("statemachine", "snapshot", "host")),
            // offline, without a node: turns the data of a directory into a new cluster
            entry(
                    "recovery",
                    Set.of(
                            "paxos.formation",
                            "paxos.standing",
                            "apply",
                            "paxos.model",
                            "paxos",
                            "statemachine",
                            "storage",
                            "snapshot",
                            "snapshot.etcd",
                            "codec",
                            "feature")),
            // a client of a cluster: writes the continuous archive, and replays it
            entry(
                    "archive",
                    Set.of(
                            "feature",
                            "apply",
                            "input",
                            "paxos.model",
                            "paxos.message",
                            "statemachine",
                            "storage",
                            "snapshot",
                            "codec")),
            entry("archive.s3", Set.of("archive", "input", "proxy", "tls")),
            entry("archive.encryption", Set.of("input")),
            entry("archive.location", Set.of("archive", "archive.s3", "archive.encryption", "storage", "snapshot")),
            entry("etcdclient", Set.of("input", "network", "tls", "host")),
            // a client of two stores: copies an etcd, compares, and cuts over
            entry(
                    "follow",
                    Set.of(
                            "codec",
                            "storage",
                            "tls",
                            "snapshot",
                            "snapshot.etcd",
                            "etcdclient",
                            "host",
                            "input",
                            "memory",
                            "network",
                            "scope",
                            "statemachine",
                            "restclient")),
            // shared by the tools that call a cluster over REST
            entry("restclient", Set.of()),
            // a client of a cluster: changes its members
            entry("membership", Set.of("restclient", "feature")),
            // a client of a cluster: feeds an archive or saves a snapshot. Of config, it uses only addresses
            entry(
                    "backup",
                    Set.of(
                            "archive",
                            "archive.s3",
                            "codec",
                            "config",
                            "input",
                            "paxos.model",
                            "restclient",
                            "scope",
                            "snapshot")),
            // a client of a cluster: finds an old state in its history or a backup, and writes it back
            entry("undo", Set.of("archive", "input", "kubernetes.undo", "restclient", "revert", "statemachine")),
            // a client of a cluster: reads an export, and writes its keys
            entry("imports", Set.of("input", "restclient")),
            entry("apply", Set.of("paxos.model", "paxos.session", "statemachine")),
            entry("watch", Set.of("statemachine", "memory")),
            entry("codec", Set.of("paxos.standing", "paxos.model", "paxos.message", "paxos.formation", "statemachine")),
            entry("insight", Set.of("host", "input", "browse", "paxos.model", "recovery", "replica", "statemachine")),
            entry("fairness", Set.of("statemachine")),
            entry("browse", Set.of("statemachine")),
            entry("kubernetes.undo", Set.of("kubernetes", "statemachine", "shell")),
            entry("revert", Set.of("statemachine")),
            entry("kubernetes", Set.of("input")),
            entry("input", Set.of()),
            entry("host", Set.of()),
            entry("proxy", Set.of()),
            entry("memory", Set.of("host")),
            entry("executable", Set.of("memory")),
            entry("tls", Set.of("network", "scope")),
            entry("network", Set.of("scope", "host")),
            entry("scope", Set.of("input")),
            entry("feature", Set.of()),
            entry("packed", Set.of()),
            entry("shell", Set.of()),
            entry(
                    "transport",
                    Set.of(
                            "scope",
                            "paxos.standing",
                            "paxos.model",
                            "paxos.message",
                            "paxos.formation",
                            "replica.peers",
                            "snapshot",
                            "codec",
                            "tls",
                            "network",
                            "memory")),
            entry(
                    "replica",
                    Set.of(
                            "scope",
                            "paxos.standing",
                            "apply",
                            "paxos.model",
                            "paxos.message",
                            "paxos",
                            "paxos.session",
                            "statemachine",
                            "storage",
                            "snapshot",
                            "codec",
                            "memory",
                            "replica.peers")),
            entry("replica.peers", Set.of("paxos.model", "paxos.message", "snapshot")),
            entry("service.metrics", Set.of()),
            entry("admission", Set.of("host", "memory", "network", "scope", "replica", "tls")),
            entry("api.probes", Set.of("paxos.standing", "paxos.model", "replica")),
            entry(
                    "port",
                    Set.of(
                            "admission",
                            "api.etcd",
                            "api.probes",
                            "api.rest",
                            "input",
                            "memory",
                            "network",
                            "paxos.model",
                            "replica",
                            "scope",
                            "service",
                            "service.audit",
                            "service.auth",
                            "service.metrics",
                            "statemachine",
                            "tls")),
            entry("service.lock", Set.of("statemachine", "watch", "replica")),
            // only to create files that other users cannot read
            entry("service.audit", Set.of("storage")),
            entry(
                    "service.auth",
                    Set.of("input", "proxy", "scope", "memory", "statemachine", "storage", "replica", "tls")),
            entry(
                    "service",
                    Set.of(
                            "paxos.standing",
                            "fairness",
                            "kubernetes",
                            "memory",
                            "paxos.preference",
                            "feature",
                            "scope",
                            "revert",
                            "replica.peers",
                            "insight",
                            "browse",
                            "service.members",
                            "service.audit",
                            "service.auth",
                            "service.lock",
                            "service.metrics",
                            "codec",
                            "input",
                            "paxos.model",
                            "statemachine",
                            "snapshot",
                            "watch",
                            "replica",
                            "tls",
                            "admission")),
            // adapters see only data of the packages below the services: PackageRules checks that
            entry(
                    "api.rest",
                    Set.of(
                            "memory",
                            "scope",
                            "revert",
                            "insight",
                            "browse",
                            "kubernetes",
                            "network",
                            "service",
                            "input",
                            "service.metrics",
                            "admission",
                            "api.probes",
                            "service.members",
                            "service.auth",
                            "service.lock",
                            "paxos.model",
                            "statemachine",
                            "snapshot",
                            "watch",
                            "replica")),
            // uses codec only to get the arrays of protobuf fields, and for the requests of a follower
            entry(
                    "api.etcd",
                    Set.of(
                            "scope",
                            "service",
                            "codec",
                            "service.metrics",
                            "admission",
                            "api.probes",
                            "service.members",
                            "service.auth",
                            "service.lock",
                            "paxos.model",
                            "statemachine",
                            "snapshot",
                            "watch",
                            "replica",
                            "tls")),
            entry("service.members", Set.of("feature", "paxos.model", "statemachine", "replica", "shell")),
            entry(
                    "config",
                    Set.of(
                            "network",
                            "paxos.model",
                            "input",
                            "memory",
                            "paxos",
                            "paxos.formation",
                            "statemachine",
                            "storage",
                            "transport",
                            "replica",
                            "tls",
                            "service.auth")),
            // assembles all parts
            entry(
                    "runtime",
                    Set.of(
                            "feature",
                            "shell",
                            "recovery",
                            "scope",
                            "paxos.standing",
                            "executable",
                            "host",
                            "network",
                            "fairness",
                            "codec",
                            "insight",
                            "service",
                            "memory",
                            "paxos.model",
                            "paxos",
                            "paxos.formation",
                            "statemachine",
                            "storage",
                            "transport",
                            "replica",
                            "replica.peers",
                            "watch",
                            "config",
                            "tls",
                            "service.metrics",
                            "service.audit",
                            "service.auth",
                            "port",
                            "admission")),
            // the subcommand that dumps the log of a stopped node reads its data directory
            entry(
                    "cli",
                    Set.of(
                            "shell",
                            "executable",
                            "proxy",
                            "kubernetes",
                            "memory",
                            "input",
                            "paxos.model",
                            "statemachine",
                            "storage",
                            "snapshot",
                            "snapshot.etcd",
                            "revert",
                            "kubernetes.undo",
                            "recovery",
                            // to ask the members of a cluster whether it serves, before a recovery
                            "transport",
                            "paxos.formation",
                            "paxos.standing",
                            "archive",
                            "archive.s3",
                            "archive.encryption",
                            "archive.location",
                            "codec",
                            "config",
                            "tls",
                            "network",
                            "runtime",
                            "etcdclient",
                            "follow",
                            "scope",
                            "restclient",
                            "membership",
                            "backup",
                            "undo",
                            "imports")));

    /** Libraries that only some packages may use, by package prefix. The longest prefix counts. */
    private static final Map<String, Set<String>> KNOWN_TO = Map.ofEntries(
            entry("com.exceptionfactory.jagged.", Set.of("archive.encryption")),
            entry("software.amazon.", Set.of("archive.s3")),
            // the server shares records and rules with the client, but only client processes send requests
            entry(
                    "dev.paxoskv.client.",
                    Set.of("cli", "etcdclient", "follow", "restclient", "membership", "backup", "undo", "imports")),
            entry(
                    "dev.paxoskv.client.model.",
                    Set.of(
                            "api.rest",
                            "insight",
                            "cli",
                            "input",
                            "restclient",
                            "membership",
                            "backup",
                            "undo",
                            "imports")),
            entry(
                    "dev.paxoskv.client.internal.wire.",
                    Set.of(
                            "api.etcd",
                            "api.probes",
                            "api.rest",
                            "insight",
                            "service",
                            "runtime",
                            "cli",
                            "follow",
                            "restclient",
                            "membership",
                            "backup",
                            "undo",
                            "imports")),
            entry(
                    "dev.paxoskv.client.internal.input.",
                    Set.of(
                            "admission",
                            "api.etcd",
                            "network",
                            "insight",
                            "api.rest",
                            "port",
                            "service.members",
                            "transport",
                            "config",
                            "input",
                            "service.auth",
                            "proxy",
                            "cli")),
            entry(
                    "dev.paxoskv.client.internal.retry.",
                    Set.of("transport", "scope", "archive.s3", "follow", "cli", "restclient", "backup")),
            entry("dev.paxoskv.client.internal.tls.", Set.of("service.auth", "config", "tls", "transport", "cli")),
            entry("dev.paxoskv.command.", Set.of("codec")),
            entry("dev.paxoskv.peer.", Set.of("codec", "transport")),
            entry(
                    "com.google.protobuf.",
                    Set.of(
                            "codec",
                            "transport",
                            "api.etcd",
                            "cli",
                            "snapshot.etcd",
                            "port",
                            "etcdclient",
                            "follow",
                            "kubernetes")),
            entry(
                    "io.grpc.",
                    Set.of(
                            "network",
                            "tls",
                            "transport",
                            "api.etcd",
                            "cli",
                            "port",
                            "admission",
                            "etcdclient",
                            "follow")),
            entry(
                    "dev.paxoskv.etcd.",
                    Set.of("codec", "api.etcd", "cli", "snapshot.etcd", "port", "etcdclient", "follow")),
            entry("io.quarkus.", Set.of("config", "runtime", "network", "api.rest", "cli", "port")),
            entry("jakarta.", Set.of("runtime", "network", "service.metrics", "api.rest", "port")),
            entry("org.graalvm.", Set.of("executable")),
            entry("org.h2.", Set.of("storage.mvstore")),
            entry("org.jline.", Set.of("cli")),
            entry("picocli.", Set.of("cli")));

    private final String root;

    /** @param root the parent of all packages in the table, without a trailing dot */
    PackageTable(String root) {
        this.root = root;
    }

    String root() {
        return root;
    }

    /** The row for a package with this full name; empty if the table has none. */
    Optional<String> rowOf(String packageName) {
        if (!packageName.startsWith(root + ".")) {
            return Optional.empty();
        }
        String relative = packageName.substring(root.length() + 1);
        return MAY_USE.keySet().stream()
                .filter(row -> relative.equals(row) || relative.startsWith(row + "."))
                .max(Comparator.comparingInt(String::length));
    }

    /** Whether code in {@code row} may use a class of the package {@code target}. */
    boolean permits(String row, String target) {
        if (target.equals(root) || target.startsWith(root + ".")) {
            return rowOf(target)
                    .map(used -> used.equals(row) || mayUse(row).contains(used))
                    .orElse(false);
        }
        return libraryOf(target)
                .map(library -> KNOWN_TO.getOrDefault(library, Set.of()).contains(row))
                .orElse(true);
    }

    private static Optional<String> libraryOf(String packageName) {
        return KNOWN_TO.keySet().stream()
                .filter((packageName + ".")::startsWith)
                .max(Comparator.comparingInt(String::length));
    }

    /** All that the table permits, as {@code user -> used}. */
    Set<String> permissions() {
        Set<String> all = new TreeSet<>();
        MAY_USE.forEach((row, used) -> used.forEach(each -> all.add(row + " -> " + each)));
        KNOWN_TO.forEach((library, rows) -> rows.forEach(row -> all.add(row + " -> " + library)));
        return all;
    }

    /** The permissions that code in {@code row} needs for a class of the package {@code target}. */
    List<String> permissionsFor(String row, String target) {
        return Stream.concat(rowOf(target).stream(), libraryOf(target).stream())
                .map(used -> row + " -> " + used)
                .toList();
    }

    private static Set<String> mayUse(String row) {
        return MAY_USE.getOrDefault(row, Set.of());
    }
}
