package dev.paxoskv.node.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.NodeProcess;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.platform.tls.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cut-over and its dry run pass only if the node admits the clients of a real etcd, and no others. */
@Tag("ci")
class DryRunIT {
    private static final String READY = "ready for the cut-over";
    private static final String WAIVER = "--assume-clients-work";

    @TempDir
    Path directory;

    @Test
    void plainClientsCannotUseANodeWithTls() throws IOException {
        try (FollowedEtcd stores = new FollowedEtcd(directory, false, true)) {
            stores.start();

            assertThat(dryRun(stores, 4)).contains("requires TLS", "Start the nodes without TLS", "--client-address");
            assertThat(dryRun(stores, 4, "--client-address=" + stores.sourceUrl()))
                    .contains("requires TLS");
            // the switch may give the clients TLS
            dryRun(stores, 0, "--client-address=" + stores.clientUrl(), trust(TestCertificates.NODE));
            assertThat(stores.cutOver(4, "true")).contains("requires TLS", WAIVER);
            assertThat(stores.expect(0, "cutover", "--max-pause=1m", "--switch=true", WAIVER))
                    .containsPattern("warning: .*requires TLS");
        }
    }

    /** Patroni uses the JSON gateway, which rejects unknown names with a dot. Clients of gRPC are not affected. */
    @Test
    void theGatewayOfAPlainNodeMustKnowTheName() throws IOException {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost lb lb.example.org\n");
        try (FollowedEtcd stores = new FollowedEtcd(directory, false)) {
            stores.start();

            assertThat(cutOverAt(stores, hosts, "lb.example.org", "--dry-run", 4))
                    .contains("JSON gateway", "--allowed-hosts");
            assertThat(cutOverAt(stores, hosts, "lb", "--dry-run", 0)).doesNotContain("JSON gateway");
            assertThat(cutOverAt(stores, hosts, "lb.example.org", "--switch=true", 4))
                    .contains("--allowed-hosts", WAIVER);
        }
    }

    private static String cutOverAt(FollowedEtcd stores, Path hosts, String name, String option, int exitCode) {
        String address = "--client-address=" + stores.clientUrl().replace("127.0.0.1", name);
        try (NodeProcess command = stores.process(name + option, "cutover", "--max-pause=1m", address, option)
                .with("PAXOSKV_JAVA_OPTS", "-Djdk.net.hosts.file=" + hosts)
                .start()) {
            assertThat(command.awaitEnd(TestCluster.PATIENCE))
                    .as(command::output)
                    .isEqualTo(exitCode);
            return command.output();
        }
    }

    @Test
    void clientsWithTlsCannotUseAPlainNode() throws IOException {
        try (FollowedEtcd stores = new FollowedEtcd(directory, true, false)) {
            stores.start();

            assertThat(dryRun(stores, 4)).contains("The node speaks plain text", "with certificates");
        }
    }

    @Test
    void theNodeMustAcceptTheNameAndTheLogin() throws IOException {
        try (FollowedEtcd stores = new FollowedEtcd(directory, true)) {
            stores.start();
            String clients = "--client-address=" + stores.sourceUrl();
            String trust = trust(TestCertificates.NODE);

            assertThat(dryRun(stores, 0)).doesNotContain("cannot use the node");
            String certificate = "--client-cert=" + TestCertificates.USER.certificate();
            String key = "--client-key=" + TestCertificates.USER.key();
            dryRun(stores, 0, clients, trust, certificate, key, "--client-user=root:secret");
            assertThat(dryRun(stores, 4, clients.replace("127.0.0.1", "127.0.0.77")))
                    .contains("lacks the name", "127.0.0.77");
            assertThat(dryRun(stores, 4, clients, trust, certificate, key, "--client-user=root:wrong"))
                    .contains("refuses the client's login");
            assertThat(dryRun(stores, 4, clients, trust)).contains("refuses the client's certificate");
            assertThat(dryRun(stores, 4, clients, trust(TestCertificates.RENEWED)))
                    .contains("does not trust the node's certificate");

            stores.restartNodeWith("PAXOSKV_TLS_CLIENT_CERT_AUTH", "false");
            assertThat(dryRun(stores, 4, WAIVER)).contains("etcd requires a client certificate");
        }
    }

    /** The command itself has the certificate of root, so its own requests work. */
    @Test
    void aNodeThatServesOnlyRootIsAnObstacle() throws IOException {
        try (FollowedEtcd stores = new FollowedEtcd(directory, false, true)) {
            stores.start();
            stores.restartNodeWith("PAXOSKV_LOGIN_REQUIRED", "true");

            assertThat(dryRun(stores, 4)).contains("To admit all clients as etcd does");
        }
    }

    /** Clients may use the name of a balancer, so the certificate needs neither etcd's names nor that of the node's client URL. */
    @Test
    void anUnknownNameIsNoObstacle() throws IOException {
        try (FollowedEtcd stores = new FollowedEtcd(directory, true, true, "127.0.0.77")) {
            stores.start();

            assertThat(dryRun(stores, 0)).containsPattern("warning: .*lacks the name");
        }
    }

    private static String trust(TestCertificates issued) {
        return "--client-cacert=" + issued.authority();
    }

    private static String dryRun(FollowedEtcd stores, int exitCode, String... options) {
        String[] command = Stream.concat(Stream.of("cutover", "--dry-run", "--max-pause=1m"), Stream.of(options))
                .toArray(String[]::new);
        String printed = stores.expect(exitCode, command);
        assertThat(printed.contains(READY)).as(printed).isEqualTo(exitCode == 0);
        return printed;
    }
}
