package dev.paxoskv.node.cluster;

import static dev.paxoskv.node.cluster.Move.await;
import static dev.paxoskv.node.cluster.Move.url;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.node.cluster.Rivals.Rival;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Two processes each of Patroni, Vault, and a Go client with {@code AutoSyncInterval}. They get only the balancer's address,
 * and otherwise their default settings for etcd, with which they leave the balancer for the member's own address.
 */
final class DiscoveringClients implements AutoCloseable {
    /** PostgreSQL does not run as root. It also detaches from Patroni, but ends with the namespace. */
    private static final String UNPRIVILEGED =
            "unshare --map-user=65534 --map-group=65534 --ipc --pid --fork --kill-child --mount-proc ";

    private static final String HEALTH = "sys/health";

    private final Move move;
    private final Path directory;
    private final List<Rivals> all = new ArrayList<>();
    private String vaultToken = "none";

    DiscoveringClients(Move move, Path directory) {
        assumeTrue(
                Commands.succeeds(
                        "bash", "-c", "hash go vault patroni initdb pg_controldata && " + UNPRIVILEGED + "true"),
                "skipped: Go, Vault, Patroni or PostgreSQL is not installed, or this machine allows no user namespaces");
        this.move = move;
        this.directory = directory;
    }

    /** Returns when each role has an owner, and a rival that could take it. */
    void start() throws IOException {
        Rival primary = startPatroni("first");
        Rival active = startVault("first");
        Rival standby = startVault("second");
        move.run("go build -C '" + Path.of("src/bench/clients/go").toAbsolutePath() + "' -o \"$PWD\" ./autosync");
        all.add(new Rivals("active Vault", active, standby));
        all.add(new Rivals("owner of the mutex", startGo(), startGo()));
        move.serving(primary.process(), primary.url().replace("/patroni", "/primary"));
        Rival replica = startPatroni("second");
        all.add(new Rivals("primary of PostgreSQL", primary, replica));
        unseal(List.of(active, standby));
        vault(all.getFirst().awaitOwner(), "cubbyhole/secret -d '{\"from\": \"etcd\"}'");
        move.serving(replica.process(), replica.url().replace("/patroni", "/replica"));
        await(standby.process(), "all rivals wait", () -> locks(move.etcd).size() == 5);
        all.forEach(Rivals::awaitOwner);
    }

    /** The keys of the owners and of the waiting rivals, with their leases and revisions. */
    List<JsonNode> locks(NodePorts store) {
        List<JsonNode> keys = new ArrayList<>();
        for (String prefix : List.of("/service/db/leader", "/vault/core/lock", "/mutex")) {
            move.get(store, "--prefix " + prefix).path("kvs").forEach(keys::add);
        }
        return keys;
    }

    String outputOfPrimary() {
        return all.getLast().awaitOwner().process().output();
    }

    /** Shows that the rivals use the new store too, and that no role has had two owners. */
    void handOverAndVerify() {
        all.forEach(Rivals::handOver);
        assertThat(vault(all.getFirst().awaitOwner(), "cubbyhole/secret")).contains("\"from\":\"etcd\"");
        all.forEach(Rivals::assertNeverTwoOwners);
    }

    private Rival startGo() {
        String address = NodePorts.HOST + ":" + NodePorts.free(1).getFirst().http();
        return new Rival(move.start("./autosync " + url(move.proxy) + " " + address), "http://" + address, "");
    }

    private Rival startVault(String name) throws IOException {
        NodePorts ports = NodePorts.free(1).getFirst();
        Files.writeString(directory.resolve(name + ".hcl"), """
                storage "etcd" {
                  address = "%4$s"
                  ha_enabled = "true"
                }
                listener "tcp" {
                  address = "%1$s:%2$d"
                  cluster_address = "%1$s:%3$d"
                  tls_disable = true
                }
                api_addr = "http://%1$s:%2$d"
                cluster_addr = "https://%1$s:%3$d"
                disable_mlock = true
                """.formatted(
                        ports.host(), ports.grpc(), ports.peer(), url(move.proxy)));
        return new Rival(move.start("vault server -config " + name + ".hcl"), url(ports) + "/v1/" + HEALTH, "");
    }

    private void unseal(List<Rival> servers) {
        servers.forEach(server -> move.serving(server.process(), server.url() + "?uninitcode=200"));
        JsonNode secrets =
                Wire.tree(vault(servers.getFirst(), "sys/init -d '{\"secret_shares\": 1, \"secret_threshold\": 1}'")
                        .getBytes(UTF_8));
        vaultToken = secrets.path("root_token").asText();
        servers.forEach(server -> vault(server, "sys/unseal -d '{\"key\": " + secrets.at("/keys/0") + "}'"));
    }

    private String vault(Rival server, String request) {
        return move.run("curl --silent --fail-with-body -H 'X-Vault-Token: " + vaultToken + "' "
                + server.url().replace(HEALTH, request));
    }

    private Rival startPatroni(String name) throws IOException {
        NodePorts ports = NodePorts.free(1).getFirst();
        Files.writeString(directory.resolve(name + ".yaml"), """
                scope: db
                name: %5$s
                restapi: {listen: '%1$s:%2$d', connect_address: '%1$s:%2$d'}
                etcd3: {hosts: '%1$s:%4$d'}
                watchdog: {mode: 'off'}
                bootstrap:
                  dcs: {}
                  initdb: [no-sync, locale: C]
                postgresql:
                  listen: '%1$s:%3$d'
                  connect_address: '%1$s:%3$d'
                  data_dir: '%6$s/%5$s'
                  pgpass: '%6$s/%5$s.pgpass'
                  basebackup: [no-sync, checkpoint: fast]
                  parameters: {unix_socket_directories: '', shared_buffers: 16MB, dynamic_shared_memory_type: mmap}
                  authentication:
                    superuser: {username: postgres, password: secret}
                    replication: {username: replicator, password: secret}
                """.formatted(
                        ports.host(), ports.grpc(), ports.peer(), move.proxy.grpc(), name, directory));
        // Unlike /primary, this ignores the lock: only a PostgreSQL that is not in recovery reports a write location.
        return new Rival(
                move.start(UNPRIVILEGED + "patroni " + name + ".yaml"), url(ports) + "/patroni", "\"location\"");
    }

    @Override
    public void close() {
        all.forEach(Rivals::close);
    }
}
