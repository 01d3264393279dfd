package dev.paxoskv.node.cli.setup;

import static java.util.stream.Collectors.joining;

import dev.paxoskv.node.cli.setup.ClusterDirectory.Shared;
import dev.paxoskv.node.platform.network.Address;
import dev.paxoskv.node.tools.backup.encryption.KeyRing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes the content of the files for servers, for the backups and for Prometheus. Used for one command. */
final class ClusterFiles {
    private static final String ETC = "/etc/paxoskv/";
    private static final int PASSWORD_BYTES = 20;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final NewFiles files = new NewFiles();
    private final ClusterDirectory directory;
    private final Shared shared;
    private final Issuer issuer;

    ClusterFiles(ClusterDirectory directory, Shared shared, Issuer issuer) {
        this.directory = directory;
        this.shared = shared;
        this.issuer = issuer;
    }

    /** Returns all files of a new cluster. The key of the CA is among them only if the CA is new. */
    NewFiles ofCluster(List<Server> servers, boolean hasNewAuthority) {
        if (hasNewAuthority) {
            files.add(directory.path(), "ca", issuer.authority().credentials());
        } else {
            files.add(directory.authority(), issuer.trusted());
        }
        String password = newPassword();
        files.add(directory.path(), "root", issuer.forUser("root"));
        files.addSecret(directory.rootPassword(), password);
        files.add(directory.sharedFile(), shared.text());
        files.add(directory.path().resolve(".gitignore"), "*-key.pem\n*.keys\nroot-password\n");
        String members =
                servers.stream().map(each -> each.name() + "=" + each.peer()).collect(joining(","));
        servers.forEach(server -> addServer(server, Map.of("PAXOSKV_CLUSTER_MEMBERS", members), password));
        addBackup(endpoints(servers));
        addPrometheus();
        return files;
    }

    /** Returns the files of servers that wait until they are added to a running cluster. */
    NewFiles ofJoining(List<Server> servers, List<Address> seeds) {
        Map<String, String> joining = Map.of(
                "PAXOSKV_CLUSTER_MODE",
                "join",
                "PAXOSKV_CLUSTER_SEEDS",
                seeds.stream().map(Address::toString).collect(joining(",")));
        String password = directory.readRootPassword().orElse(null);
        servers.forEach(server -> addServer(server, joining, password));
        return files;
    }

    static String endpoints(List<Server> servers) {
        return servers.stream().map(Server::url).collect(joining(","));
    }

    private void addServer(Server server, Map<String, String> membership, @Nullable String rootPassword) {
        Path own = directory.server(server.name());
        Map<String, String> settings = new HashMap<>(membership);
        settings.put("PAXOSKV_CLUSTER_FILE", "");
        settings.put("PAXOSKV_INDEX", "");
        settings.put("PAXOSKV_NAME", server.name());
        settings.put("PAXOSKV_PEER_ADDR", server.peer().toString());
        settings.put("PAXOSKV_TLS_CERT_FILE", ETC + "node.pem");
        settings.put("PAXOSKV_TLS_KEY_FILE", ETC + "node-key.pem");
        settings.put("PAXOSKV_TLS_CA_FILE", ETC + "ca.pem");
        if (rootPassword != null) {
            settings.put("PAXOSKV_LOGIN_ROOT_PASSWORD_FILE", ETC + "root-password");
            files.addSecret(own.resolve("root-password"), rootPassword);
        }
        files.add(own.resolve("node.env"), Templates.settings("node.env", settings));
        files.add(own, "node", issuer.forServer(server, shared.hosts()));
        files.add(own.resolve("ca.pem"), issuer.trusted());
        files.add(own.resolve("paxoskv.service"), Templates.read("paxoskv.service"));
        files.addScript(own.resolve("install"), Templates.read("install"));
        files.add(prometheusFile("." + server.name() + ".yml"), """
                - targets: ["%s"]
                  labels: {paxoskv_dev_cluster: "%s", namespace: servers, pod: "%s"}
                """.formatted(
                        server.http(), shared.name(), server.name()));
    }

    /** The backups and the archiver log in as root, with a key of their own. */
    private void addBackup(String endpoints) {
        Path own = directory.backup();
        Map<String, String> settings = Map.of(
                "PAXOSKV_ENDPOINTS", endpoints,
                "PAXOSKV_CACERT", ETC + "backup-ca.pem",
                "PAXOSKV_CERT", ETC + "backup.pem",
                "PAXOSKV_KEY", ETC + "backup-key.pem",
                "PAXOSKV_ENCRYPTION_KEY_FILE", ETC + "backup.keys");
        for (String name : List.of("backup.env", "archiver.env")) {
            files.addSecret(own.resolve(name), Templates.settings(name, settings)); // users add the keys of a bucket
        }
        files.add(own, "backup", issuer.forUser("root"));
        files.add(own.resolve("backup-ca.pem"), issuer.trusted());
        files.addSecret(own.resolve("backup.keys"), newBackupKeys());
        for (String name : List.of("paxoskv-backup.service", "paxoskv-backup.timer", "paxoskv-archiver.service")) {
            files.add(own.resolve(name), Templates.read(name));
        }
        for (String name : List.of("paxoskv-backup", "install")) {
            files.addScript(own.resolve(name), Templates.read(name));
        }
    }

    private void addPrometheus() {
        Path own = directory.prometheus();
        files.add(
                own.resolve("prometheus.yml"), Templates.read("prometheus.yml").replace("CLUSTER", shared.name()));
        files.add(own.resolve("paxoskv-alerts.yaml"), Templates.read("cluster-alerts.yaml"));
        files.add(prometheusFile("-ca.pem"), issuer.trusted());
    }

    /** The files of several clusters can be in one directory. */
    private Path prometheusFile(String suffix) {
        return directory.prometheus().resolve("paxoskv-" + shared.name() + suffix);
    }

    private static String newPassword() {
        byte[] random = new byte[PASSWORD_BYTES];
        RANDOM.nextBytes(random);
        return HexFormat.of().formatHex(random) + "\n";
    }

    private static String newBackupKeys() {
        try {
            return KeyRing.NONE.withNewKey(Instant.now()).text();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
