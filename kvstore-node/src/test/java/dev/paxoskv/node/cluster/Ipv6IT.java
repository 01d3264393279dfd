package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.platform.tls.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs each kind of client and of safety check against members with IPv6 addresses and TLS. */
@Tag("full")
class Ipv6IT {
    private static final TestCertificates ROOT = TestCertificates.ROOT;
    private static final TestCertificates NODES = TestCertificates.ALL_HOSTS;
    private static final String PYTHON = """
        import ssl, sys
        sys.path.insert(0, "clients/python")
        from paxoskv import Client
        url, ca, certificate, key = sys.argv[1:]
        context = ssl.create_default_context(cafile=ca)
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT  # the test certificates have no key identifiers
        context.load_cert_chain(certificate, key)
        Client(url, ssl_context=context).put("python", "reached")
        """;

    @TempDir
    Path directory;

    @Test
    void commandsAndClientsReachTheMembers() throws IOException {
        assumeTrue(NodePorts.hasIpv6(), "skipped: this machine has no IPv6");
        List<NodePorts> ports =
                NodePorts.free(3).stream().map(each -> each.at("::1")).toList();
        Path audit = directory.resolve("audit.log");
        try (TestCluster cluster = single("first", ports.get(0));
                TestCluster empty = single("empty", ports.get(2))) {
            Member first = cluster.member(0);
            first.process().with("PAXOSKV_AUDIT_FILE", audit.toString());
            empty.member(0).process().start();
            cluster.start();
            empty.start();
            String http = first.http().url();
            String grpc = first.grpc().url();
            run(http, "put k v");
            addAndMove(cluster.newcomer(1, ports.get(1)), http);

            String bench = "bench --clients 1 --keys 2 --warmup 0 --operations 2";
            run(grpc, bench);
            run(http, bench + " --target rest");
            run(
                    grpc,
                    "compare --at 1 --source %s --source-cacert %s --source-cert %s --source-key %s"
                            .formatted(empty.member(0).grpc().url(), ROOT.authority(), ROOT.certificate(), ROOT.key()));
            assertRestoreSeesTheMember(first);
            assertThat(Files.readString(audit)).contains("\"[0:0:0:0:0:0:0:1]:");
            assertPythonWrites(http);
        }
    }

    private TestCluster single(String name, NodePorts ports) {
        return TestCluster.in(directory.resolve(name))
                .tls(true)
                .certificate(NODES)
                .clientTimeout(TestCluster.PATIENCE)
                .build(List.of(ports));
    }

    private static void addAndMove(Member joining, String http) {
        joining.process()
                .start()
                .await("the new node answers", () -> joining.http().passes("/q/health/live"));
        run(http, "member add " + joining.http().url() + " --voter");
        joining.awaitReady();
        assertThat(run(http, "status --cluster")).contains(joining.ports().httpAddress());
        run(
                http,
                "member update " + joining.name() + " --peer [0::1]:"
                        + joining.ports().peer());
        assertThat(run(joining.http().url(), "get k")).contains("v");
    }

    /** The restore spells the address in another way than the member. */
    private void assertRestoreSeesTheMember(Member member) {
        Path snapshot = directory.resolve("snapshot");
        run(member.http().url(), "snapshot save " + snapshot);
        String restore = "snapshot restore %s --data-dir %s --name n1 --replaces %s %s %s"
                .formatted(
                        snapshot,
                        directory.resolve("restored"),
                        member.http().status().path("cluster_id").asText(),
                        String.join(" ", member.ports().at("0:0::1").flags()),
                        String.join(" ", NODES.flags()));
        CommandLineRun run = CommandLineRun.of(restore.split(" ", -1));
        assertThat(run.exitCode()).as(run::errors).isEqualTo(ExitCode.CONFLICT);
        assertThat(run.errors()).contains("has a quorum");
    }

    private static void assertPythonWrites(String http) {
        assumeTrue(Commands.succeeds("python3", "-c", ""), "skipped: python3 is not installed");
        assertThat(Commands.succeeds(
                        "python3",
                        "-c",
                        PYTHON,
                        http,
                        ROOT.authority().toString(),
                        ROOT.certificate().toString(),
                        ROOT.key().toString()))
                .isTrue();
        assertThat(run(http, "get python")).contains("reached");
    }

    private static String run(String endpoint, String command) {
        String line = "%s --endpoints %s --cacert %s --cert %s --key %s"
                .formatted(command, endpoint, ROOT.authority(), ROOT.certificate(), ROOT.key());
        CommandLineRun run = CommandLineRun.of(line.split(" ", -1));
        assertThat(run.exitCode()).as(() -> line + "\n" + run.errors()).isZero();
        return run.text();
    }
}
