package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.client.internal.tls.Pem;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.platform.tls.TestCertificates;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the alerts and the checks of an administrator learn from the members alone. */
@Tag("full")
class ServerSignalsIT {
    private static final String SNAPSHOT = "paxoskv_snapshot_sent_timestamp_seconds";
    private static final String ARCHIVER = "paxoskv_archiver_report_timestamp_seconds";

    private static double metric(Member node, String name) {
        return node.http()
                .text("/q/metrics")
                .orElseThrow()
                .lines()
                .filter(line -> line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
                .findFirst()
                .orElseThrow();
    }

    private static CommandLineRun run(Member node, String... words) {
        return CommandLineRun.of(Stream.concat(
                        Stream.of(words), Stream.of("--endpoints", node.http().url()))
                .toArray(String[]::new));
    }

    @Test
    void theTimesOfTheLastBackupsOutlastARestart(@TempDir Path directory) {
        try (TestCluster cluster = new TestCluster(1, directory).start()) {
            Member node = cluster.awaitLeader();
            assertThat(metric(node, "paxoskv_space_volume_bytes"))
                    .isEqualTo((double) directory.toFile().getTotalSpace());
            assertThat(metric(node, SNAPSHOT)).isZero();
            assertThat(metric(node, ARCHIVER)).isZero();
            assertThat(run(node, "status", "--certificates").text()).contains("has no TLS");

            long before = Instant.now().getEpochSecond() - 1;
            assertThat(run(node, "snapshot", "save", directory.resolve("backup").toString())
                            .exitCode())
                    .isZero();
            assertThat(node.http().text("/api/v1/admin/log?keep=1")).isPresent();
            node.process().kill();
            node.process().start();
            node.awaitReady();
            assertThat(metric(node, SNAPSHOT))
                    .isBetween((double) before, (double) Instant.now().getEpochSecond());
            assertThat(metric(node, ARCHIVER))
                    .isBetween((double) before, (double) Instant.now().getEpochSecond());

            assertThat(run(node, "archive", "retire").exitCode()).isZero();
            assertThat(metric(node, ARCHIVER)).isZero();
        }
    }

    @Test
    void statusListsTheLoadedCertificates(@TempDir Path directory) throws Exception {
        try (Member node = TestCluster.startTlsNode(directory, "one")) {
            X509Certificate own =
                    Pem.certificates(TestCertificates.NODE.certificate()).getFirst();
            String authority = TestCertificates.NODE.authority().toString();
            CommandLineRun listed = run(node, "status", "--certificates", "-o", "json", "--cacert", authority);

            assertThat(listed.exitCode()).isZero();
            JsonNode loaded = Wire.tree(listed.output()).at("/0/certificates");
            assertThat(loaded.findValuesAsText("use")).containsExactly("node", "ca");
            assertThat(loaded.at("/0/fingerprint").asText())
                    .isEqualTo(HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-256").digest(own.getEncoded())));
            assertThat(Instant.parse(loaded.at("/0/expires").asText()))
                    .isEqualTo(own.getNotAfter().toInstant());
            assertThat(loaded.at("/0/issuer")).isEqualTo(loaded.at("/1/subject"));
            assertThat(run(node, "status", "--certificates", "--cacert", authority)
                            .text())
                    .contains("SHA-256", "CN=node");
        }
    }
}
