package dev.paxoskv.node.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.paxoskv.node.paxos.formation.FormationPlan.Mode;
import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.platform.tls.TestAuthority;
import dev.paxoskv.node.platform.tls.TestAuthority.Extension;
import dev.paxoskv.node.platform.tls.TestAuthority.Issued;
import dev.paxoskv.node.server.replica.space.SpaceLimits;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SysPropConfigSource;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests settings and files as people write them. */
class SettingSourcesTest {
    private static final String MARK = Character.toString(0xFEFF);

    private final List<String> warnings = new ArrayList<>();

    @TempDir
    Path directory;

    @Test
    void sizesMayHaveAUnit() {
        NodeConfig config = config(
                "STORAGE_QUOTA=8GB",
                "STORAGE_RESERVE=1Gi",
                "STORAGE_SEGMENT_BYTES=4MiB",
                "STORAGE_CACHE_MEGABYTES=1GiB",
                "STORAGE_CHECKPOINT_BYTES=2MB",
                "STORAGE_TAIL_BYTES=1MiB",
                "STORAGE_SCRUB_BYTES_PER_SECOND=1kB");
        assertThat(config.space())
                .isEqualTo(new SpaceLimits(
                        8_000_000_000L, 1 << 30, MemoryPlan.ofProcess().dataBytes()));
        assertThat(config.storage().segmentBytes()).isEqualTo(4 << 20);
        assertThat(config.storage().cacheMegabytes()).isEqualTo(1024);
        assertThat(config.replica().checkpointBytes()).isEqualTo(2_000_000);
        assertThat(config.replica().tail().bytes()).isEqualTo(1 << 20);
        assertThat(config.scrub().bytesPerSecond()).isEqualTo(1000);
        assertThat(config("STORAGE_CACHE_MEGABYTES=32").storage().cacheMegabytes())
                .isEqualTo(32);
        rejects("must be less than 2GiB", "STORAGE_SEGMENT_BYTES=4100MiB");
    }

    @Test
    void onlyTurningDecompressionOffStopsTheNode() {
        expanded(Map.of("paxoskv.decompress-bodies", "true"));

        assertThat(warnings).singleElement().asString().contains("decompress-bodies is not needed");
        rejects("decompress-bodies cannot be turned off", "DECOMPRESS_BODIES=false");
    }

    @Test
    void aMistakenNameLeadsToTheSetting() {
        rejects("did you mean PAXOSKV_STORAGE_TAIL_ENTRIES?", "STORAGE_TAIL_SLOTS=5000");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> expanded(Map.of("paxoskv.storage.tail-slots", "5000")))
                .withMessageContaining("did you mean paxoskv.storage.tail-entries?");
        assertThat(config("STORAGE_TAIL_ENTRIES=5000").replica().tail())
                .isNotEqualTo(config().replica().tail());
    }

    @Test
    void preparingReservationsGetsAWarningWhileAnUnknownNameStopsTheNode() {
        expanded(Map.of("paxoskv.cluster.prepare-reservations", "true"));
        config("CLUSTER_PREPARE_RESERVATIONS=true");
        assertThat(warnings).hasSize(2).allMatch(warning -> warning.contains("prepare-reservations is not needed"));

        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> expanded(Map.of("paxoskv.cluster.prepare", "true")));
    }

    @Test
    void aVariableInAValueMustBeSet() {
        assertThat(expanded(Map.of("paxoskv.name", "${pod}", "pod", "a")).name())
                .isEqualTo("a");
        assertThat(expanded(Map.of("paxoskv.data", "${UNSET:d}")).dataDirectory())
                .isEqualTo(Path.of("d"));
        for (String setting : List.of("paxoskv.data", "paxoskv.login.root-password-file", "paxoskv.cluster.members")) {
            assertThatExceptionOfType(ConfigException.class)
                    .isThrownBy(() -> expanded(Map.of(setting, "/data/${UNSET}")))
                    .withMessageStartingWith(setting + " names a variable that is not set");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a$$b", "a${HOME}b", "vol${x}", "a$", "a\\$b", "a\\", "a${a::b}", "a$}"})
    void aLiteralValueIsNotExpanded(String text) {
        assertThat(expanded(Map.of("paxoskv.data", SettingSources.literal(text)))
                        .dataDirectory())
                .isEqualTo(Path.of(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\"d\"", "'d'", "d # mine", "d\ufffd", "d\r"})
    void rejectsADirectoryWithWhatOnlyAShellWouldRemove(String value) {
        rejects("first move its data to the intended directory", "DATA=" + value);
    }

    @Test
    void dropsFinalSpacesUnlessADirectoryHasThem() throws IOException {
        Path data = directory.resolve("d");
        NodeConfig config = config("DATA=" + data + " ", "NAME=a \t", "AUDIT_FILE=audit.log ");
        assertThat(config.dataDirectory()).isEqualTo(data);
        assertThat(config.name()).isEqualTo("a");
        assertThat(config.auditFile()).contains(Path.of("audit.log"));

        Files.createDirectory(directory.resolve("d "));
        rejects("first move its data to the intended directory", "DATA=" + data + " ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"DATA=~/kv", "DATA=$HOME/kv", "DATA=/home/$USER", "DATA=/a/$(POD)", "AUDIT_FILE=~/log"})
    void rejectsAPathThatOnlyAShellWouldExpand(String variable) {
        rejects("only a shell expands", variable);
    }

    @Test
    void keepsSuchAPathIfItExists() throws IOException {
        config("DATA=backup~/a$b");
        assertThat(warnings).isEmpty();

        Path data = Files.createDirectory(directory.resolve("$USER"));
        assertThat(config("DATA=" + data).dataDirectory()).isEqualTo(data);
        assertThat(warnings).singleElement().asString().contains("first move its data");
    }

    @ParameterizedTest
    @CsvSource({
        "login.root-password-file, login.root-password-file",
        "login.rootPasswordFile, login.root-password-file",
        "PAXOSKV_DATA, data",
        "data_dir, data",
        "Paxoskv.name, name",
        "cluster.members, cluster.members"
    })
    void rejectsASettingInAnotherSpelling(String key, String setting) {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> fromProperties(key + "=x"))
                .withMessageContainingAll(key + " in " + directory, "write paxoskv." + setting + ",");
    }

    @Test
    void acceptsTheKeysOfOtherProgramsAndOfExpressions() throws IOException {
        NodeConfig config = fromProperties("server.port=80\nname=shop\ndata=d\npaxoskv.data=${data}/kv");
        assertThat(config.dataDirectory()).isEqualTo(Path.of("d/kv"));
        assertThat(warnings).singleElement().asString().contains("write paxoskv.name");
    }

    @Test
    void acceptsUnusualDirectoriesThatAreMeant() {
        assertThat(config("DATA=ann's disk#1").dataDirectory()).isEqualTo(Path.of("ann's disk#1"));
        SmallRyeConfigBuilder option = new SmallRyeConfigBuilder()
                .withSources(new PropertiesConfigSource(
                        Map.of("paxoskv.data", "disk #1"), "option", SysPropConfigSource.ORDINAL));
        assertThat(NodeConfig.read(option, Map.of(), warnings::add).dataDirectory())
                .isEqualTo(Path.of("disk #1"));
        assertThat(warnings).isEmpty();
    }

    @Test
    void aDefaultOfAnotherCommandHidesNoMistake() {
        assertThat(SettingSources.valueOf(expanding(Map.of()).build(), "paxoskv.data"))
                .isEmpty();
        assertThat(SettingSources.valueOf(expanding(Map.of("paxoskv.data", "d")).build(), "paxoskv.data"))
                .contains("d");
        for (String value : List.of("", "${UNSET}/d", "d # mine")) {
            assertThatExceptionOfType(ConfigException.class)
                    .isThrownBy(() -> SettingSources.valueOf(
                            expanding(Map.of("paxoskv.data", value)).build(), "paxoskv.data"));
        }
    }

    @Test
    void theRetentionNeedsAUnit() {
        rejects("write 8h for hours, as in etcd, or 8s for seconds", "COMPACTION_RETENTION=8");
        assertThat(config("COMPACTION_RETENTION=8s").retention()).hasSeconds(8);
    }

    @Test
    void oneStartNamesAllMistakes() {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> config("DATA=", "TLS_CLIENT_CERT_AUHT=true", "COMPACTION_RETENTION=8"))
                .withMessageContainingAll("paxoskv.data", "AUHT", "paxoskv.compaction.retention");
    }

    @ParameterizedTest
    @CsvSource({
        "TLS_MODE=required, tls.cert-file",
        "TLS_PROTECT_ADMINISTRATION=true, tls.cert-file",
        "PEER_TLS_ENABLED=true, peer-tls.cert-file",
        "LOGIN_ALGORITHM=ES256, login.private-key-file",
        "OIDC_CLIENT_ID=kv, oidc.issuer-url",
        "SERVICE_ACCOUNT_AUDIENCE=kv, service-account.issuer"
    })
    void rejectsAProtectionWithoutTheSettingThatItNeeds(String variable, String missing) {
        rejects("has no effect without paxoskv." + missing, variable);
    }

    @Test
    void settingsThatAskForNoProtectionNeedNoCertificate() {
        assertThat(config("TLS_MODE=optional", "TLS_PROTECT_ADMINISTRATION=false", "PEER_TLS_ENABLED=false")
                        .tls())
                .isEmpty();
        assertThat(config("SERVICE_ACCOUNT_ISSUER=https://a", "SERVICE_ACCOUNT_AUDIENCE=kv")
                        .issuers())
                .hasSize(1);
    }

    @Test
    void zeroNeedsNoUnit() {
        assertThat(config("COMPACTION_RETENTION=0").retention()).isZero();
        assertThat(config("COMPACTION_RETENTION=1h30m").retention()).hasMinutes(90);
    }

    @Test
    void readsTheLengthOfTheTail() {
        assertThat(config().replica().tail().slots()).isEqualTo(100_000);
        assertThat(config("STORAGE_TAIL_ENTRIES=7").replica().tail().slots()).isEqualTo(7);
    }

    @Test
    void caseAndSpacesDoNotMatter() {
        NodeConfig config =
                config("NAME=a", "CLUSTER_MODE=Managed", "PEER_ADDR= LOCALHOST:3000 ", "ALLOWED_HOSTS=a.org, b.org");
        assertThat(config.formation().mode()).isEqualTo(Mode.MANAGED);
        assertThat(config.isUnprotected()).isFalse();
        assertThat(config.binds().hasLocalHttp()).isTrue();
        assertThat(config.hostNames()).contains("a.org", "b.org");
    }

    @Test
    void windowsLineEndsDoNotBecomePartOfValues() {
        NodeConfig config = config("NAME=a\r", "AUDIT_FILE=audit.log\r");
        assertThat(config.name()).isEqualTo("a");
        assertThat(config.auditFile()).contains(Path.of("audit.log"));
    }

    @Test
    void anEmptySettingIsNotSilent() {
        config("MEMBER_ZONE=");
        assertThat(warnings).containsExactly("paxoskv.member-zone is empty, and is ignored");
        for (String name : List.of("TLS_CA_FILE", "LOGIN_ROOT_PASSWORD_FILE", "AUDIT_FILE", "LISTEN", "NAME")) {
            rejects("is empty; give it a value", name + "=");
        }
        rejects("paxoskv.request-timeout is empty; give it a value", "REQUEST_TIMEOUT=");
        rejects("paxoskv.alpha is empty; give it a value", "ALPHA=");
    }

    @Test
    void anInvalidTlsModeIsRejectedWithCertificates() {
        rejects("invalid --tls-mode \"requierd\"", "TLS_MODE=requierd", "TLS_CA_FILE=ca.pem");
    }

    @Test
    void everyNodeStartsWithACertificateForServers() throws IOException {
        TestAuthority authority = new TestAuthority(directory, "cluster");
        Issued node = authority.issue("node", Extension.LOOPBACK, Extension.ONLY_SERVER);
        String certificate = "TLS_CERT_FILE=" + node.certificate();
        String key = "TLS_KEY_FILE=" + node.key();
        String ca = "TLS_CA_FILE=" + authority.certificate();
        String address = "ADDR=127.0.0.1:5001";
        assertThat(config(certificate, key, ca, address, "ID=1").tls()).isPresent();
        for (String others : List.of("PEERS=2=b:5002", "CLUSTER_SEEDS=b:3000", "CLUSTER_MODE=managed")) {
            assertThat(config(certificate, key, ca, address, "ID=1", "NAME=a", others)
                            .tls())
                    .isPresent();
        }
    }

    @Test
    void aProtectionThatCannotWorkIsRejected() {
        rejects("--tls-cert is missing", "TLS_CLIENT_CERT_AUTH=true");
        rejects("--tls-cert is missing", "TLS_CLIENT_CA_FILE=clients.pem");
        rejects("--tls-cert is missing", "TLS_CRL_FILE=crl.pem");
        rejects("cannot be combined with --tls-mode optional", "TLS_CLIENT_CERT_AUTH=true", "TLS_MODE=optional");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void rejectsAPropertiesFileWithAByteOrderMark(String encoding) throws IOException {
        Path file = Files.writeString(
                directory.resolve("application.properties"), MARK + "paxoskv.name=a\r\n", Charset.forName(encoding));
        SmallRyeConfigBuilder sources = new SmallRyeConfigBuilder()
                .withSources(new PropertiesConfigSource(file.toUri().toURL()));
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> NodeConfig.read(sources, Map.of(), warnings::add))
                .withMessageStartingWith("cannot read paxoskv.name in " + file + ": save the file as UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsAClusterFileFromWindows(String encoding) throws IOException {
        Path file = Files.writeString(
                directory.resolve("cluster.json"),
                MARK + "[\r\n{\"data\": \"größe\", \"rpc\": \"localhost:3007\"}]\r\n",
                Charset.forName(encoding));
        assertThat(config("CLUSTER_FILE=" + file, "INDEX=0", "DATA=other")
                        .binds()
                        .peers()
                        .getFirst()
                        .port())
                .isEqualTo(3007);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        {"data": "größe", "rpc": "a:3000"}]              | line 2: found a NUL character or a byte that is not valid UTF-8
        // a comment                                     | maybe a (non-standard) comment? at line 2
        {"data": "a", "rpc": "a:3000"}] []               | more text follows the first value at line 2
        {"data": "a", "rpc": "a:3000"}                   | the text is truncated at line 2
        """)
    void namesTheCauseOfAnInvalidClusterFile(String line, String cause) throws IOException {
        Path file = Files.writeString(directory.resolve("cluster.json"), "[\n" + line, StandardCharsets.ISO_8859_1);
        rejects(cause, "CLUSTER_FILE=" + file, "INDEX=0");
    }

    private static SmallRyeConfigBuilder expanding(Map<String, String> properties) {
        return new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withSources(new PropertiesConfigSource(properties, "test", 100));
    }

    private NodeConfig fromProperties(String text) throws IOException {
        Path file = Files.writeString(directory.resolve("application.properties"), text);
        return NodeConfig.read(
                expanding(Map.of())
                        .withSources(new PropertiesConfigSource(file.toUri().toURL())),
                Map.of(),
                warnings::add);
    }

    private NodeConfig expanded(Map<String, String> properties) {
        return NodeConfig.read(expanding(properties), Map.of(), warnings::add);
    }

    private NodeConfig config(String... variables) {
        Map<String, String> environment = new HashMap<>();
        for (String variable : variables) {
            String[] parts = variable.split("=", 2);
            environment.put("PAXOSKV_" + parts[0], parts[1]);
        }
        return NodeConfig.read(
                new SmallRyeConfigBuilder().withSources(new EnvConfigSource(environment, 300)),
                environment,
                warnings::add);
    }

    private void rejects(String reason, String... variables) {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> config(variables))
                .withMessageContaining(reason);
    }
}
