package dev.paxoskv.node.main.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.main.node.NetworkWait;
import dev.paxoskv.node.paxos.formation.FormationPlan;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.platform.network.Listener;
import dev.paxoskv.node.platform.tls.TestAuthority;
import dev.paxoskv.node.platform.tls.TlsOptions;
import dev.paxoskv.node.server.config.NodeConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TranslationTest {

    @Test
    void hasTheDefaultsOfEtcd() {
        Translated plain = Translated.of("");
        NodeConfig config = plain.config();
        assertThat(config.dataDirectory()).isEqualTo(Path.of("default.etcd"));
        assertThat(config.binds().clients()).extracting(Listener::toString).containsExactly("localhost:2379");
        assertThat(config.binds().peers()).extracting(Listener::toString).containsExactly("localhost:2380");
        assertThat(config.binds().http()).isEmpty();
        assertThat(config.retention()).isZero();
        assertThat(config.maxRevisions()).isZero();
        assertThat(config.isStrictReconfig()).isTrue();
        assertThat(config.storage().sharesDirectory()).isTrue();
        assertThat(config.hasGateway()).isTrue();
        assertThat(config.foundingDelay()).isZero();
        assertThat(plain.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        -name a --name b --                                             | name                    | b
        --data-dir=/a=b,c                                               | data                    | /a=b,c
        --strict-reconfig-check=F                                       | cluster.strict-reconfig-check | false
        --auto-compaction-retention 1                                   | compaction.retention    | 1h
        --auto-compaction-retention 1h30m                               | compaction.retention    | 1h30m
        --auto-compaction-mode=revision --auto-compaction-retention=100 | compaction.max-revisions | 100
        --auto-compaction-mode=revision --auto-compaction-retention=100 | compaction.retention    | 0
        --auto-compaction-mode=revision --auto-compaction-retention=100 | compaction.revisions-interval | 5m
        --auto-compaction-mode=revision --auto-compaction-retention=1h  | compaction.max-revisions | 0
        --name=a --initial-cluster=default=http://localhost:2380        | peer-addr               | localhost:2380
        --initial-cluster=default=http://known:1 --initial-advertise-peer-urls=http://127.0.0.1:1 | peer-addr | known:1
        --quota-backend-bytes=8.589934592e+09                           | storage.data-quota      | 8589934592
        --max-txn-ops=0x100                                             | max-txn-ops             | 256
        --max-request-bytes=2_000_000                                   | max-request-bytes       | 2000000
        --heartbeat-interval=29 --election-timeout=271                  | protocol.missed-rounds  | 14
        --experimental-watch-progress-notify-interval=5s                | watch.progress-interval | 5s
        --auth-token-ttl=60 --cors=* --proxy=off --bcrypt-cost=10       | login.ttl               | 60s
        --listen-peer-urls=http://localhost:0                           | peer-addr               | localhost:2380
        --listen-peer-urls=http://127.0.0.1:65000                       | peer-addr               | 127.0.0.1:65000
        --initial-cluster=default=http://0.0.0.0:2380                   | peer-addr               | 0.0.0.0:2380
        --enable-grpc-gateway=false                                     | grpc-gateway            | false
        --initial-cluster-state=existing                                | cluster.mode            | join
        --initial-cluster-state=existing --initial-cluster==http://b:1,default=http://a:1 | cluster.seeds | b:1
        """)
    void maps(String line, String setting, String value) {
        Translated result = Translated.of(line);
        assertThat(result.settings()).containsEntry("paxoskv." + setting, value);
        assertThatCode(result::config).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --data-dri=d                                   | did you mean data-dir?
        --name --client-cert-auth                      | --name needs a value
        --auto-tls false                               | is not a flag
        --auto-tls=maybe                               | true or false
        --quota-backend-bytes=8GB                      | whole number
        --watch-progress-notify-interval=5             | has no unit
        --heartbeat-interval=500                       | 5 times
        --initial-cluster-state=old                    | new or existing
        --initial-cluster=default=a:2380               | invalid URL
        --initial-cluster=http://a:2380                | needs a name
        --initial-cluster=default=https://a:2380       | need --peer-cert-file
        --listen-client-urls=https://localhost:2379    | needs a certificate
        --force-new-cluster                            | paxoskv recover
        --discovery-srv=example.org                    | --initial-cluster
        --client-cert-auth                             | needs --trusted-ca-file
        --trusted-ca-file=ca                           | needs --cert-file
        --cert-file=c --key-file=k                     | need an https URL
        --peer-auto-tls                                | PAXOSKV_TLS_MODE=optional
        --peer-auto-tls --peer-client-cert-auth        | needs --peer-trusted-ca-file
        --peer-auto-tls --peer-cert-allowed-cn=a       | needs --peer-trusted-ca-file
        --cipher-suites=TLS_RSA_WITH_RC4_128_SHA       | no usable suite
        --tls-min-version=TLS1.1                       | TLS1.2 or TLS1.3
        --auth-token=jwt,priv-key=k,sign-method=HS256  | for key pairs
        --auth-token=jwt,sign-method=RS256             | with a key
        --auth-token=jwt,priv-key=k,ttl                | invalid --auth-token
        --auth-token=jwt,priv-key=k,tll=1m             | invalid --auth-token
        --peer-client-key-file=k                       | needs --peer-client-cert-file
        --data-dir=                                    | --data-dir is empty
        --discovery-endpoints=a:1 --discovery-user=a   | --initial-cluster
        """)
    void rejects(String line, String message) {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> Translated.of(line).config())
                .withMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({
        "corrupt-check-time=5s, PT5S, 0",
        "experimental-corrupt-check-time=60000000000, PT1M, 0",
        "corrupt-check-time=0s, PT6H, 0",
        "corrupt-check-time=5, PT6H, 1",
        "corrupt-check-time=-1h, PT6H, 1"
    })
    void theTimeOfTheCorruptionCheckIsUsedOrWarnedOf(String flag, Duration interval, int warnings) {
        Translated result = Translated.of("--" + flag);
        assertThat(result.config().compareInterval()).isEqualTo(interval);
        assertThat(result.warnings()).hasSize(warnings);
    }

    @Test
    void readsVariablesLikeEtcd() {
        Translated result = Translated.of("", Map.of("ETCD_NAME", "a\r", "ETCD_DATA_DIR", "", "ETCD_OTHER", "secret"));
        assertThat(result.settings()).containsEntry("paxoskv.data", "a.etcd");
        assertThat(result.warnings()).containsExactly("ETCD_OTHER names no flag, and is ignored");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> Translated.of("--name=a", Map.of("ETCD_NAME", "a")))
                .withMessageContaining("both set");
    }

    @Test
    void ordinarySettingsOverrideOnlyDefaults() {
        Map<String, String> image = Map.of("paxoskv.data", "/image");
        assertThat(Translated.of("", image).settings()).containsEntry("paxoskv.data", "/image");
        assertThat(Translated.of("--data-dir=d", image).settings()).containsEntry("paxoskv.data", "d");
    }

    @ParameterizedTest
    @CsvSource({"data-dir", "name", "client-cert-allowed-cn", "client-crl-file", "trusted-ca-file"})
    void rejectsAnUnexpandedVariable(String flag) {
        String tls = "--listen-client-urls=https://127.0.0.1:2379 --cert-file=c --key-file=k --trusted-ca-file=ca";
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> Translated.of(tls + " --" + flag + "=a${UNSET}"))
                .withMessageContaining("unexpanded variable in \"a${UNSET}\"");
    }

    @Test
    void numbersMembersByName() {
        assertThat(Translated.of("--name=b --initial-cluster=c=http://c:1,b=http://b:1,a=http://a:1")
                        .config()
                        .peers())
                .containsExactly(
                        new ListedPeer(1, "a:1", "", ""),
                        new ListedPeer(2, "b:1", "localhost:2379", "localhost:2379"),
                        new ListedPeer(3, "c:1", "", ""));
    }

    @Test
    void anOutdatedListNeverFoundsACluster(@TempDir Path data) throws IOException {
        Translated moved = Translated.of("--data-dir=" + data
                + " --name=a --initial-cluster=a=http://old:1 --initial-advertise-peer-urls=http://new:1");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(moved::config)
                .withMessageContaining("lacks a=new:1");

        Files.createFile(data.resolve("paxoskv.mv"));
        FormationPlan plan = moved.config().formation();
        assertThat(plan.own().peer()).isEqualTo("new:1");
        assertThat(plan.mode()).isEqualTo(FormationPlan.Mode.JOIN);
    }

    @ParameterizedTest
    @CsvSource({"--initial-cluster=default=http://[fd00::1]:2380", "--initial-advertise-peer-urls=http://[fd00::1]:2380"
    })
    void aSoleFounderWaitsForItsOldCluster(String line) {
        assertThat(Translated.of(line).config().foundingDelay()).hasSeconds(3);
    }

    @Test
    void theDefaultOfAnyHostNameIsNotForRest() {
        NodeConfig usual = Translated.of("--advertise-client-urls=http://a.example:1,http://b.example:1")
                .config();
        assertThat(usual.hostNames()).contains("*");
        assertThat(usual.restHostNames()).containsExactlyInAnyOrder("localhost", "a.example", "b.example");
        assertThat(Translated.of("--host-whitelist=*").config().restHostNames()).doesNotContain("*");
        assertThat(Translated.of("--host-whitelist=c.example").config().restHostNames())
                .contains("c.example");
        assertThat(Translated.of("", Map.of("paxoskv.allowed-hosts", "*"))
                        .config()
                        .restHostNames())
                .contains("*");
    }

    @Test
    void understandsKubeadm(@TempDir Path directory) throws IOException {
        TestAuthority ca = new TestAuthority(directory, "etcd-ca");
        Translated result = Translated.of(Translated.clientTls(ca.node()) + Translated.peerTls(ca.node(), ca)
                + " --trusted-ca-file=" + ca.certificate() + " --client-cert-auth=true --peer-client-cert-auth=true"
                + " --name=cp1 --initial-cluster=cp1=https://127.0.0.1:2380 --advertise-client-urls=https://10.0.0.1:2379"
                + " --listen-client-urls=https://127.0.0.1:2379,https://10.0.0.1:2379"
                + " --listen-metrics-urls=http://127.0.0.1:2381 --snapshot-count=10000"
                + " --feature-gates=InitialCorruptCheck=true --watch-progress-notify-interval=5s");
        NodeConfig config = result.config();
        TlsOptions clients = config.tls().orElseThrow();
        assertThat(clients.protectsAdministration()).isFalse();
        assertThat(clients.policy().identifiesUsers()).isTrue();
        assertThat(clients.policy().hasPlainListener()).isFalse();
        assertThat(config.admitsRemoteClientsWithoutCertificate()).isFalse();
        assertThat(config.peerTls().orElseThrow().certificate()).isNotEqualTo(clients.certificate());
        assertThat(config.clientUrls()).containsExactly("https://10.0.0.1:2379");
        assertThat(config.progressInterval()).hasSeconds(5);
        assertThat(result.warnings()).hasSize(2).allMatch(warning -> warning.contains("is ignored"));
    }

    @ParameterizedTest
    @CsvSource({"cors,*", "cors,https://a", "bcrypt-cost,4", "bcrypt-cost,14", "client-cert-file,c", "discovery-user,a"
    })
    void warnsOfASecurityFlagThatNeedsNoRefusal(String flag, String value) {
        assertThat(Translated.of("--" + flag + "=" + value).warnings())
                .singleElement()
                .asString()
                .startsWith("--" + flag + " has no effect");
    }

    @Test
    void warnsOfAnUnknownOptionOfTokens() {
        Translated result = Translated.of("--auth-token=jwt,color=red,priv-key=k");
        assertThat(result.settings()).containsEntry("paxoskv.login.private-key-file", "k");
        assertThat(result.warnings()).containsExactly("the unknown option color of --auth-token is ignored");
    }

    @Test
    void onlyANewNodeWaitsForTheNameUnderWhichItIsListed(@TempDir Path data) throws IOException {
        assertThat(waitsFor("late", data)).singleElement().asString().startsWith("cannot resolve late");
        assertThat(waitsFor("127.0.0.1", data)).isEmpty();
        Files.createFile(data.resolve("paxoskv.mv"));
        assertThat(waitsFor("late", data)).isEmpty();
    }

    /** Returns the warnings. The name {@code late} is known from the first warning on. */
    private static List<String> waitsFor(String listed, Path data) {
        List<String> warnings = new ArrayList<>();
        Invocation invocation = new Invocation(List.of(
                "--data-dir=" + data,
                "--initial-cluster=default=http://" + listed + ":1",
                "--initial-advertise-peer-urls=http://127.0.0.1:1"));
        EtcdCommand.awaitOwnHosts(
                invocation.values(Map.of(), warnings::add),
                _ -> Optional.empty(),
                host -> host.equals("late") && warnings.isEmpty()
                        ? List.of()
                        : List.of(InetAddress.getLoopbackAddress()),
                new NetworkWait(Duration.ofMinutes(1), warnings::add));
        return warnings;
    }

    @Test
    void onlyAMemberStartsWithoutFlagsInTheDirectoryOfEtcd(@TempDir Path working) throws IOException {
        List<String> warnings = new ArrayList<>();
        Path data = Files.createDirectory(working.resolve("default.etcd"));
        Files.createDirectory(working.resolve("member"));
        EtcdCommand.checkWorkingDirectory(working, data, warnings::add);

        Files.createDirectory(working.resolve("member/wal"));
        assertThatThrownBy(() -> EtcdCommand.checkWorkingDirectory(working, data, warnings::add))
                .hasMessageContaining("Pass all arguments");

        Files.createFile(data.resolve("paxoskv.mv"));
        EtcdCommand.checkWorkingDirectory(working, data, warnings::add);
        assertThat(warnings).hasSize(1);
    }
}
