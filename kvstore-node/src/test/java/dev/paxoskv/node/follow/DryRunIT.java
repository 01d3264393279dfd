package dev.paxoskv.node.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.NodeProcess;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.tls.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The dry run says "ready" only if the node accepts what the clients of a real etcd send. */
@Tag("ci")
class DryRunIT {
    private static final String READY = "ready for the cut-over";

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
            assertThat(stores.cutOver(0, "true")).containsPattern("warning: .*requires TLS");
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
            assertThat(cutOverAt(stores, hosts, "lb.example.org", "--switch=true", 0))
                    .containsPattern("warning: .*--allowed-hosts");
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
            dryRun(stores, 0, clients, trust, "--client-user=root:secret");
            assertThat(dryRun(stores, 4, clients.replace("127.0.0.1", "127.0.0.77")))
                    .contains("lacks the name", "127.0.0.77");
            assertThat(dryRun(stores, 4, clients, trust, "--client-user=root:wrong"))
                    .contains("refuses the client's login");
            assertThat(dryRun(stores, 4, clients, trust)).contains("refuses the client's login");
            assertThat(dryRun(stores, 4, clients, trust(TestCertificates.RENEWED)))
                    .contains("does not trust the node's certificate");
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
