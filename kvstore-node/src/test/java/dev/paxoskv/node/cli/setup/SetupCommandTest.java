package dev.paxoskv.node.cli.setup;

import static java.time.temporal.ChronoUnit.DAYS;
import static java.time.temporal.ChronoUnit.HOURS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.client.internal.tls.CertificateHosts;
import dev.paxoskv.client.internal.tls.Credentials;
import dev.paxoskv.client.internal.tls.Pem;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cluster.Commands;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.platform.tls.CommonName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SetupCommandTest {
    private static final String THREE = "cluster ~/prod n1=N1.example.org n2=fd00::2 root=10.0.0.3:3100";

    @TempDir
    Path directory;

    @Test
    void eachServerGetsItsSettingsAndItsCertificate() throws Exception {
        succeeds(THREE + " --san kv.example.org");

        assertThat(file("prod/servers/n2/node.env"))
                .content()
                .contains("\nPAXOSKV_NAME=n2\n", "\nPAXOSKV_PEER_ADDR=[fd00::2]:3000\n", "\n#PAXOSKV_INDEX")
                .contains("\nPAXOSKV_CLUSTER_MEMBERS=n1=N1.example.org:3000,n2=[fd00::2]:3000,root=10.0.0.3:3100\n");
        assertThat(file("prod/backup/backup.env"))
                .content()
                .contains("ENDPOINTS=https://N1.example.org:4000,https://[fd00::2]:4000,https://10.0.0.3:4100\n");
        assertThat(file("prod/prometheus/paxoskv-prod.n2.yml")).content().contains("\"[fd00::2]:4000\"");
        assertThat(file("prod/prometheus/paxoskv-alerts.yaml")).content().startsWith("groups:");
        assertThat(file("prod/servers/n1/paxoskv.service"))
                .hasSameTextualContentAs(Path.of("../deploy/systemd/paxoskv.service"));
        X509Certificate second = node("n2");
        second.verify(certificate("prod/servers/n2/ca.pem").getPublicKey());
        assertThat(Stream.of("fd00::2", "kv.example.org", "n1.example.org"))
                .filteredOn(host -> CertificateHosts.include(second, host))
                .containsExactly("fd00::2", "kv.example.org");
        assertThat(second.getNotAfter().toInstant()).isCloseTo(Instant.now().plus(365, DAYS), within(1, HOURS));
        assertThat(CommonName.of(node("root"))).as("a server is no user").isEqualTo("server:root");
    }

    @Test
    void secretsArePrivateAndTheKeyOfTheAuthorityIsInOnePlace() throws IOException {
        succeeds(THREE);
        succeeds("server ~/prod n4=n4.example.org");
        succeeds("renew ~/prod");

        Map<Path, String> all = contents();
        String password = Files.readString(file("prod/root-password"));
        assertThat(all.keySet())
                .filteredOn(file -> Stream.of("PRIVATE KEY", "AGE-SECRET-KEY", password)
                        .anyMatch(all.getOrDefault(file, "")::contains))
                .hasSize(13)
                .allSatisfy(file -> assertThat(mode(file)).isEqualTo("rw-------"));
        assertThat(mode(file("prod"))).isEqualTo("rwx------");
        assertThat(all.values()).containsOnlyOnce(Files.readString(file("prod/ca-key.pem")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cluster ~/c n1.example.org                  | expected NAME=HOST
            cluster ~/c n1=a,n2=b                       | with spaces between
            cluster ~/c n1=https://a                    | expected NAME=HOST
            cluster ~/n1=a n2=b n3=c                    | expected a directory before
            cluster ~/c ..=a                            | invalid name of a server
            cluster ~/c n1=                             | invalid host
            cluster ~/c n1=0.0.0.0                      | invalid host
            cluster ~/c n1=10.0.0.256                   | invalid host
            cluster ~/c n1=fe80::1%eth0                 | invalid host
            cluster ~/c n1=a$b                          | invalid host
            cluster ~/c n1=a:0                          | between 1 and
            cluster ~/c n1=a:63536                      | at most 63535
            cluster ~/c n1=a N1=b                       | own name
            cluster ~/c n1=a n2=A.                      | same port
            cluster ~/c n1=fd00::1 n2=[fd00:0::1]:4000  | same port
            cluster ~/c n1=a n2=localhost               | loopback
            cluster ~/c n1=a --san *.example.org        | invalid host
            cluster ~/c n1=a --days 0                   | --days must be
            cluster ~/c n1=a --days 3651                | --days must be
            cluster ~/c n1=a --ca-cert ~/ca.pem         | needs both
            cluster ~/c.d n1=a                          | --name
            server ~/c n1=a                             | ca.pem does not exist
            user ~/c root --read a/                     | administrator
            user ~/c ../shop --read a/                  | invalid name of a user
            user ~/c shop                               | no permissions
            user ~/c shop --readwrite=                  | empty prefix
            user ~/c shop --read a/ --readwrite a/      | both
            """)
    void invalidInputWritesNothing(String line, String message) {
        fails(line, ExitCode.USAGE, message);

        assertThat(directory).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "~/c n1=a:63535 --days 3650",
                "~/c n1=a n2=a:3001 --days 1",
                "~/c n1=[fd00::1] n2=[fd00::2]:3001 n3=a.example.org.",
                "~/c n1=::1 n2=127.0.0.2",
                "~/c.d n1=10.0.0.255 --name c",
                "~ n1=a --name empty"
            })
    void theNearestValidInputPasses(String arguments) {
        succeeds("cluster " + arguments);
    }

    @Test
    void nothingIsOverwritten() throws IOException {
        succeeds(THREE);
        Files.writeString(file("prod/prometheus/paxoskv-prod.n5.yml"), "mine");
        Map<Path, String> before = contents();

        fails(THREE, ExitCode.ERROR, "is not empty");
        fails("server ~/prod n2=other", ExitCode.USAGE, "there is a server n2 already");
        fails("server ~/prod n4=n1.example.org", ExitCode.USAGE, "same port");
        fails("server ~/prod n4=n4 n5=n5", ExitCode.ERROR, "paxoskv-prod.n5.yml exists already");

        assertThat(contents()).isEqualTo(before);
    }

    @Test
    void aFailedWriteLeavesNoFile() throws IOException {
        Path obstacle = Files.writeString(file("obstacle"), "");
        NewFiles files = new NewFiles();
        files.add(file("new/first"), "1");
        files.add(obstacle.resolve("second"), "2");

        assertThatThrownBy(files::write).hasMessageContaining("no file was written");
        assertThat(file("new")).doesNotExist();
        assertThat(obstacle).isRegularFile();
    }

    @Test
    void aLaterServerJoinsTheOthers() throws Exception {
        succeeds(THREE + " --san kv.example.org --name main");
        Path edited = file("prod/servers/n1/node.env");
        Files.writeString(edited, "\uFEFF" + Files.readString(edited).replace("\n", "\r\n"));

        succeeds("server ~/prod n4=n4.example.org");

        assertThat(file("prod/servers/n4/node.env"))
                .content()
                .contains("\nPAXOSKV_CLUSTER_MODE=join\n", "\n#PAXOSKV_CLUSTER_MEMBERS")
                .contains("\nPAXOSKV_CLUSTER_SEEDS=N1.example.org:3000,[fd00::2]:3000,10.0.0.3:3100\n");
        assertThat(CertificateHosts.include(node("n4"), "kv.example.org")).isTrue();
        assertThat(file("prod/prometheus/paxoskv-main.n4.yml")).exists();
    }

    @Test
    void aDirectoryWithOnlyAnAuthorityNeedsSeeds() throws IOException {
        succeeds("cluster ~/other n1=a");
        Files.copy(file("other/ca.pem"), Files.createDirectory(file("prod")).resolve("ca.pem"));

        fails("server ~/prod n4=d --seeds a", ExitCode.USAGE, "--ca-key");
        fails("server ~/prod n4=d --ca-key ~/other/ca-key.pem", ExitCode.USAGE, "--seeds");
        succeeds("server ~/prod n4=d --ca-key ~/other/ca-key.pem --seeds a,b:3001");

        assertThat(file("prod/servers/n4/node.env"))
                .content()
                .contains("\nPAXOSKV_CLUSTER_SEEDS=a:3000,b:3001\n", "\n#PAXOSKV_LOGIN_ROOT_PASSWORD_FILE");
    }

    @Test
    void renewalKeepsTheKeysTheNamesAndTheOldCertificates() throws Exception {
        succeeds(THREE + " --days 2");
        X509Certificate old = node("n2");
        Map<Path, String> before = contents();

        succeeds("renew ~/prod --days 30");

        Map<Path, String> after = contents();
        assertThat(after.values()).containsAll(before.values());
        assertThat(before.keySet())
                .filteredOn(file -> !before.getOrDefault(file, "").equals(after.get(file)))
                .map(file -> file.getFileName().toString())
                .containsExactlyInAnyOrder("node.pem", "node.pem", "node.pem", "backup.pem", "root.pem");
        X509Certificate renewed = node("n2");
        assertThat(renewed.getNotAfter().toInstant()).isCloseTo(Instant.now().plus(30, DAYS), within(1, HOURS));
        assertThat(renewed.getSubjectX500Principal()).isEqualTo(old.getSubjectX500Principal());
        assertThat(List.copyOf(renewed.getSubjectAlternativeNames()))
                .isEqualTo(List.copyOf(old.getSubjectAlternativeNames()));
    }

    @Test
    void aDamagedCertificateStopsTheWholeRenewal() throws IOException {
        succeeds(THREE);
        Files.writeString(file("prod/root.pem"), "damaged");
        Map<Path, String> before = contents();

        fails("renew ~/prod", ExitCode.USAGE, "root.pem has no certificate");

        assertThat(contents()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rsa:2048", "ed25519", "ec -pkeyopt ec_paramgen_curve:P-384"})
    void anExistingAuthorityIssuesCertificatesThatOpenSslAccepts(String keyType) throws Exception {
        assumeTrue(shell("openssl version | grep -q '^OpenSSL [3-9]'"), "skipped: OpenSSL 3 is missing");
        assertThat(shell("""
                new() { openssl req -x509 -noenc -addext keyUsage=critical,keyCertSign "$@"; }
                new -newkey ed25519 -subj /CN=top -out top.pem -keyout top.key
                new -newkey %s -subj '/O=Example, Inc./CN=kv' -days 20 -CA top.pem -CAkey top.key -out own.pem \\
                  -keyout own.key -addext subjectKeyIdentifier=0102 -addext 'nameConstraints=permitted;DNS:example.org'
                cat own.pem top.pem > chain.pem
                """.formatted(keyType))).isTrue();

        CommandLineRun run = succeeds("cluster ~/prod n1=n1.example.org --ca-cert ~/chain.pem --ca-key ~/own.key");

        assertThat(run.errors()).contains("the CA expires at");
        assertThat(node("n1").getNotAfter()).isBefore(certificate("own.pem").getNotAfter());
        assertThat(Pem.certificates(file("prod/servers/n1/ca.pem"))).containsExactly(certificate("own.pem"));
        assertThat(file("prod/ca-key.pem")).doesNotExist();
        assertThat(shell("openssl verify -x509_strict -partial_chain -CAfile prod/ca.pem -purpose sslserver"
                        + " prod/servers/n1/node.pem"))
                .isTrue();
    }

    @Test
    void onlyAnAuthorityWithItsOwnKeyCanIssue() {
        succeeds("cluster ~/a n1=a");

        fails("cluster ~/b n1=a --ca-cert ~/a/root.pem --ca-key ~/a/root-key.pem", ExitCode.USAGE, "not that of a CA");
        fails("cluster ~/b n1=a --ca-cert ~/a/ca.pem --ca-key ~/a/root-key.pem", ExitCode.USAGE, "does not match");

        assertThat(file("b")).doesNotExist();
    }

    @Test
    void aUserIsNotCreatedInAnotherCluster() {
        succeeds("cluster ~/a n1=localhost");
        succeeds("cluster ~/b n1=localhost");

        fails(
                "user ~/a shop --read a/ --endpoints https://localhost:1 --cacert ~/b/ca.pem",
                ExitCode.USAGE,
                "does not use TLS with the CA");
    }

    private boolean shell(String script) {
        return Commands.succeeds("sh", "-ec", "cd \"$0\"\n" + script, directory.toString());
    }

    private CommandLineRun run(String line) {
        return CommandLineRun.of(Stream.of(("setup " + line).split(" ", -1))
                .map(word -> word.replace("~", directory.toString()))
                .toArray(String[]::new));
    }

    private CommandLineRun succeeds(String line) {
        CommandLineRun run = run(line);
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run;
    }

    private void fails(String line, int exitCode, String message) {
        CommandLineRun run = run(line);
        assertThat(run.errors()).contains(message);
        assertThat(run.exitCode()).isEqualTo(exitCode);
    }

    private Path file(String name) {
        return directory.resolve(name);
    }

    private X509Certificate certificate(String name) throws IOException {
        return Pem.certificates(file(name)).getFirst();
    }

    /** Also checks that it is valid, and that the key beside it is its own. */
    private X509Certificate node(String name) throws IOException {
        Path own = file("prod/servers/" + name);
        return Credentials.read(own.resolve("node.pem"), own.resolve("node-key.pem"))
                .certificate();
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private Map<Path, String> contents() throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(file, Files.readString(file));
            }
        }
        return contents;
    }
}
