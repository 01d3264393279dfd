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
            entry("data.storage", Set.of("paxos.model", "paxos", "statemachine", "platform.memory", "packed", "shell")),
            entry(
                    "data.storage.mvstore",
                    Set.of("paxos.model", "paxos", "statemachine", "data.storage", "platform.memory", "platform.host")),
            entry(
                    "data.storage.memory",
                    Set.of("paxos.model", "paxos", "statemachine", "data.storage", "platform.memory")),
            entry("data.snapshot", Set.of("paxos.model", "statemachine", "feature", "data.storage")),
            entry("data.snapshot.etcd", Set.of("statemachine", "data.snapshot", "platform.host")),
            // offline, without a node: turns the data of a directory into a new cluster
            entry(
                    "data.recovery",
                    Set.of(
                            "paxos.formation",
                            "paxos.standing",
                            "apply",
                            "paxos.model",
                            "paxos",
                            "statemachine",
                            "data.storage",
                            "data.snapshot",
                            "data.snapshot.etcd",
                            "data.codec",
                            "feature")),
            // a client of a cluster: writes the continuous archive, and replays it
            entry(
                    "tools.backup.archive",
                    Set.of(
                            "feature",
                            "apply",
                            "platform.input",
                            "paxos.model",
                            "paxos.message",
                            "statemachine",
                            "data.storage",
                            "data.snapshot",
                            "data.codec")),
            entry(
                    "tools.backup.s3",
                    Set.of("tools.backup.archive", "platform.input", "platform.proxy", "platform.tls")),
            entry("tools.backup.encryption", Set.of("platform.input")),
            entry(
                    "tools.backup.location",
                    Set.of("tools.backup.archive", "tools.backup.s3", "tools.backup.encryption", "data.storage")),
            entry("tools.etcd", Set.of("platform.input", "platform.network", "platform.tls", "platform.host")),
            // a client of two stores: copies an etcd, compares, and cuts over
            entry(
                    "tools.follow",
                    Set.of(
                            "data.codec",
                            "data.storage",
                            "platform.tls",
                            "data.snapshot",
                            "data.snapshot.etcd",
                            "tools.etcd",
                            "platform.host",
                            "platform.input",
                            "platform.memory",
                            "platform.network",
                            "platform.scope",
                            "statemachine",
                            "tools.rest")),
            // shared by the tools that call a cluster over REST
            entry("tools.rest", Set.of()),
            entry("tools.bench", Set.of("platform.network", "platform.tls", "tools.rest")),
            entry(
                    "data.peer",
                    Set.of("data.codec", "paxos.formation", "paxos.model", "platform.network", "platform.tls")),
            entry(
                    "main",
                    Set.of(
                            "cli",
                            "data.storage",
                            "platform.executable",
                            "platform.input",
                            "platform.memory",
                            "platform.network",
                            "platform.proxy",
                            "platform.tls",
                            "server.config",
                            "server.runtime",
                            "shell",
                            "statemachine",
                            "tools.follow",
                            "tools.rest")),
            // a client of a cluster: changes its members
            entry("tools.members", Set.of("tools.rest", "feature")),
            // a client of a cluster: feeds an archive or saves a snapshot. Of config, it uses only addresses
            entry(
                    "tools.backup",
                    Set.of(
                            "tools.backup.archive",
                            "tools.backup.s3",
                            "data.codec",
                            "platform.input",
                            "paxos.model",
                            "tools.rest",
                            "platform.scope",
                            "data.snapshot",
                            "platform.network")),
            // a client of a cluster: finds an old state in its history or a backup, and writes it back
            entry(
                    "tools.undo",
                    Set.of(
                            "tools.backup.archive",
                            "platform.input",
                            "tools.undo.kubernetes",
                            "tools.rest",
                            "undo",
                            "statemachine")),
            // a client of a cluster: reads an export, and writes its keys
            entry("tools.imports", Set.of("platform.input", "tools.rest")),
            // reads and writes the files of paxoskv apply
            entry(
                    "tools.desired",
                    Set.of("platform.input", "tools.rest", "tools.imports", "data.kubernetes", "undo", "statemachine")),
            entry("apply", Set.of("paxos.model", "paxos.session", "statemachine")),
            entry("server.watch", Set.of("statemachine", "platform.memory")),
            entry(
                    "data.codec",
                    Set.of("paxos.standing", "paxos.model", "paxos.message", "paxos.formation", "statemachine")),
            entry(
                    "server.insight",
                    Set.of(
                            "platform.host",
                            "platform.input",
                            "server.browse",
                            "paxos.model",
                            "data.recovery",
                            "server.replica",
                            "statemachine")),
            entry("server.fairness", Set.of("statemachine")),
            entry("server.browse", Set.of("statemachine")),
            entry("tools.undo.kubernetes", Set.of("data.kubernetes", "statemachine", "shell")),
            entry("undo", Set.of("statemachine")),
            entry(
                    "data.undo",
                    Set.of("undo", "statemachine", "data.storage", "data.storage.mvstore", "platform.input")),
            entry(
                    "server.undo",
                    Set.of(
                            "undo",
                            "data.undo",
                            "statemachine",
                            "paxos.model",
                            "data.storage.mvstore",
                            "server.replica",
                            "server.replica.peers",
                            "platform.input",
                            "platform.memory",
                            "platform.scope")),
            entry("data.kubernetes", Set.of("platform.input")),
            entry("platform.input", Set.of()),
            entry("platform.host", Set.of()),
            entry("platform.proxy", Set.of()),
            entry("platform.memory", Set.of("platform.host")),
            entry("platform.executable", Set.of("platform.memory")),
            entry("platform.tls", Set.of("platform.network", "platform.scope")),
            entry("platform.network", Set.of("platform.scope", "platform.host", "platform.input")),
            entry("platform.scope", Set.of("platform.input")),
            entry("feature", Set.of()),
            entry("packed", Set.of()),
            entry("shell", Set.of()),
            entry(
                    "server.transport",
                    Set.of(
                            "platform.scope",
                            "paxos.standing",
                            "paxos.model",
                            "paxos.message",
                            "paxos.formation",
                            "server.replica.peers",
                            "data.snapshot",
                            "data.codec",
                            "platform.tls",
                            "platform.network",
                            "platform.memory",
                            "data.peer")),
            entry(
                    "server.replica",
                    Set.of(
                            "platform.scope",
                            "paxos.standing",
                            "apply",
                            "paxos.model",
                            "paxos.message",
                            "paxos",
                            "paxos.session",
                            "statemachine",
                            "data.storage",
                            "data.snapshot",
                            "data.codec",
                            "platform.memory",
                            "server.replica.peers")),
            entry("server.replica.peers", Set.of("paxos.model", "paxos.message", "data.snapshot")),
            entry("server.service.metrics", Set.of()),
            entry(
                    "server.admission",
                    Set.of(
                            "platform.host",
                            "platform.memory",
                            "platform.network",
                            "platform.scope",
                            "server.replica",
                            "platform.tls")),
            entry("server.api.probes", Set.of("paxos.standing", "paxos.model", "server.replica")),
            entry(
                    "server.port",
                    Set.of(
                            "server.admission",
                            "server.api.etcd",
                            "server.api.probes",
                            "server.api.rest",
                            "platform.input",
                            "platform.memory",
                            "platform.network",
                            "paxos.model",
                            "server.replica",
                            "platform.scope",
                            "server.service",
                            "server.service.audit",
                            "server.service.auth",
                            "server.service.metrics",
                            "statemachine",
                            "platform.tls")),
            entry("server.service.lock", Set.of("statemachine", "server.watch", "server.replica")),
            // only to create files that other users cannot read
            entry("server.service.audit", Set.of("data.storage", "platform.input")),
            entry(
                    "server.service.auth",
                    Set.of(
                            "platform.input",
                            "platform.proxy",
                            "platform.scope",
                            "platform.memory",
                            "statemachine",
                            "data.storage",
                            "server.replica",
                            "platform.tls")),
            entry(
                    "server.service",
                    Set.of(
                            "paxos.standing",
                            "server.fairness",
                            "data.kubernetes",
                            "platform.memory",
                            "server.undo",
                            "paxos.preference",
                            "feature",
                            "platform.scope",
                            "undo",
                            "server.replica.peers",
                            "server.insight",
                            "server.browse",
                            "server.service.members",
                            "server.service.audit",
                            "server.service.auth",
                            "server.service.lock",
                            "server.service.metrics",
                            "data.codec",
                            "platform.input",
                            "paxos.model",
                            "statemachine",
                            "data.snapshot",
                            "server.watch",
                            "server.replica",
                            "platform.tls",
                            "server.admission")),
            // adapters see only data of the packages below the services: PackageRules checks that
            entry(
                    "server.api.rest",
                    Set.of(
                            "platform.memory",
                            "server.undo",
                            "platform.scope",
                            "undo",
                            "server.insight",
                            "server.browse",
                            "data.kubernetes",
                            "platform.network",
                            "server.service",
                            "platform.input",
                            "server.service.metrics",
                            "server.admission",
                            "server.api.probes",
                            "server.service.members",
                            "server.service.auth",
                            "server.service.lock",
                            "paxos.model",
                            "statemachine",
                            "data.snapshot",
                            "server.watch",
                            "server.replica")),
            // uses codec only to get the arrays of protobuf fields, and for the requests of a follower
            entry(
                    "server.api.etcd",
                    Set.of(
                            "platform.scope",
                            "server.service",
                            "data.codec",
                            "server.service.metrics",
                            "server.admission",
                            "server.api.probes",
                            "server.service.members",
                            "server.service.auth",
                            "server.service.lock",
                            "paxos.model",
                            "statemachine",
                            "data.snapshot",
                            "server.watch",
                            "server.replica",
                            "platform.tls")),
            entry(
                    "server.service.members",
                    Set.of("feature", "paxos.model", "statemachine", "server.replica", "shell")),
            entry(
                    "server.config",
                    Set.of(
                            "platform.network",
                            "server.undo",
                            "paxos.model",
                            "platform.input",
                            "platform.memory",
                            "paxos",
                            "paxos.formation",
                            "statemachine",
                            "data.storage",
                            "server.transport",
                            "server.replica",
                            "platform.tls",
                            "server.service.auth")),
            // assembles all parts
            entry(
                    "server.runtime",
                    Set.of(
                            "data.undo",
                            "server.undo",
                            "platform.input",
                            "feature",
                            "shell",
                            "data.recovery",
                            "platform.scope",
                            "paxos.standing",
                            "platform.executable",
                            "platform.host",
                            "platform.network",
                            "server.fairness",
                            "data.codec",
                            "server.insight",
                            "server.service",
                            "platform.memory",
                            "paxos.model",
                            "paxos",
                            "paxos.formation",
                            "statemachine",
                            "data.storage",
                            "server.transport",
                            "server.replica",
                            "server.replica.peers",
                            "server.watch",
                            "server.config",
                            "platform.tls",
                            "server.service.metrics",
                            "server.service.audit",
                            "server.service.auth",
                            "server.port",
                            "server.admission",
                            "data.peer")),
            // the subcommand that dumps the log of a stopped node reads its data directory
            entry(
                    "cli",
                    Set.of(
                            "shell",
                            "data.kubernetes",
                            "platform.input",
                            "paxos.model",
                            "statemachine",
                            "data.storage",
                            "data.snapshot",
                            "data.snapshot.etcd",
                            "undo",
                            "tools.undo.kubernetes",
                            "data.recovery",
                            "paxos.formation",
                            "paxos.standing",
                            "tools.backup.archive",
                            "tools.backup.s3",
                            "tools.backup.encryption",
                            "tools.backup.location",
                            "data.codec",
                            "platform.tls",
                            "platform.network",
                            "tools.etcd",
                            "tools.follow",
                            "platform.scope",
                            "tools.rest",
                            "tools.members",
                            "tools.backup",
                            "tools.undo",
                            "tools.imports",
                            "tools.desired",
                            "data.peer",
                            "tools.bench")));

    /** Libraries that only some packages may use, by package prefix. The longest prefix counts. */
    private static final Map<String, Set<String>> KNOWN_TO = Map.ofEntries(
            entry("com.exceptionfactory.jagged.", Set.of("tools.backup.encryption")),
            entry("software.amazon.", Set.of("tools.backup.s3")),
            // the server shares records and rules with the client, but only client processes send requests
            entry(
                    "dev.paxoskv.client.",
                    Set.of(
                            "cli",
                            "tools.etcd",
                            "tools.follow",
                            "tools.rest",
                            "tools.members",
                            "tools.backup",
                            "tools.undo",
                            "tools.imports",
                            "main",
                            "tools.bench")),
            entry(
                    "dev.paxoskv.client.model.",
                    Set.of(
                            "server.api.rest",
                            "server.insight",
                            "cli",
                            "platform.input",
                            "tools.rest",
                            "tools.members",
                            "tools.backup",
                            "tools.undo",
                            "tools.desired",
                            "tools.imports")),
            entry(
                    "dev.paxoskv.client.internal.wire.",
                    Set.of(
                            "server.api.etcd",
                            "server.api.probes",
                            "server.api.rest",
                            "server.insight",
                            "server.service",
                            "server.runtime",
                            "cli",
                            "tools.follow",
                            "tools.rest",
                            "tools.members",
                            "tools.backup",
                            "tools.undo",
                            "tools.imports",
                            "main")),
            entry(
                    "dev.paxoskv.client.internal.input.",
                    Set.of(
                            "server.admission",
                            "server.api.etcd",
                            "platform.network",
                            "server.insight",
                            "server.api.rest",
                            "server.port",
                            "server.service.members",
                            "server.transport",
                            "server.config",
                            "platform.input",
                            "server.service.auth",
                            "platform.proxy",
                            "cli",
                            "data.peer",
                            "main",
                            "tools.bench")),
            entry(
                    "dev.paxoskv.client.internal.retry.",
                    Set.of(
                            "server.transport",
                            "platform.scope",
                            "tools.backup.s3",
                            "tools.follow",
                            "cli",
                            "tools.rest",
                            "tools.backup",
                            "main")),
            entry(
                    "dev.paxoskv.client.internal.tls.",
                    Set.of("server.service.auth", "server.config", "platform.tls", "server.transport", "cli")),
            entry("dev.paxoskv.command.", Set.of("data.codec")),
            entry("dev.paxoskv.peer.", Set.of("data.codec", "server.transport", "data.peer")),
            entry(
                    "com.google.protobuf.",
                    Set.of(
                            "data.codec",
                            "server.transport",
                            "server.api.etcd",
                            "data.snapshot.etcd",
                            "server.port",
                            "tools.etcd",
                            "tools.follow",
                            "data.kubernetes",
                            "tools.bench")),
            entry(
                    "io.grpc.",
                    Set.of(
                            "platform.network",
                            "platform.tls",
                            "server.transport",
                            "server.api.etcd",
                            "server.port",
                            "server.admission",
                            "tools.etcd",
                            "tools.follow",
                            "data.peer",
                            "tools.bench")),
            entry(
                    "dev.paxoskv.etcd.",
                    Set.of(
                            "data.codec",
                            "server.api.etcd",
                            "cli",
                            "data.snapshot.etcd",
                            "server.port",
                            "tools.etcd",
                            "tools.follow",
                            "tools.bench")),
            entry(
                    "io.quarkus.",
                    Set.of(
                            "server.config",
                            "server.runtime",
                            "platform.network",
                            "server.api.rest",
                            "server.port",
                            "main")),
            entry(
                    "jakarta.",
                    Set.of(
                            "server.runtime",
                            "platform.network",
                            "server.service.metrics",
                            "server.api.rest",
                            "server.port")),
            entry("org.graalvm.", Set.of("platform.executable")),
            entry("org.h2.", Set.of("data.storage.mvstore")),
            entry("org.jline.", Set.of("cli")),
            entry("picocli.", Set.of("cli", "main")));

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
