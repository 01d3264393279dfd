package dev.paxoskv.operator.dependent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import dev.paxoskv.operator.manifests.Golden;
import dev.paxoskv.operator.trial.BuildVersion;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberSettingsTest {

    private static String passed(String version, String more) {
        PaxosKVClusterSpec spec =
                Serialization.unmarshal("---\n{version: " + version + ", " + more + "}", PaxosKVClusterSpec.class);
        return String.join(" ", MemberSettings.passed(spec).keySet());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        config: {compaction.retension: 1h, alpha: '9'}                    | alpha
        config: {compaction-retention: 1h, request.timeout: 9s}           | compaction-retention request.timeout
        config: {storage.tail-bytes: '7', memory-limit: 1Gi, user: u}     | memory-limit storage.tail-bytes user
        config: {quarkus.log.level: DEBUG}                                | ""
        config: {a: x, b: x, member-zone: '$(PAXOSKV_A)'}                 | a member-zone
        config: {a.b: x, member-zone: '${paxoskv.a.b:none}'}              | a.b member-zone
        config: {a: x}, jvmOptions: ['-Dx=$(PAXOSKV_A)']                  | a
        config: {a: x}, podTemplate: {env: [{name: X, value: '$(PAXOSKV_A)'}, {name: Y}]} | a
        """)
    void passesTheKeysThatHaveAnEffect(String spec, String keys) {
        assertThat(passed(BuildVersion.VERSION, spec)).isEqualTo(keys);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        jvmOptions: [-Xmx1g]                                                        | true
        jvmOptions: ['-Xmx1g -Dpaxoskv.peer-tls.enabled=false']                     | false
        jvmOptions: [-Dpaxoskv.peer-tls.enabled=no, -Dpaxoskv.peer-tls.enabled=yes] | true
        """)
    void theLastSystemPropertyOverridesTheConfig(String options, boolean value) {
        PaxosKVClusterSpec spec = Serialization.unmarshal(
                "---\n{config: {peer-tls.enabled: 'true'}, " + options + "}", PaxosKVClusterSpec.class);
        assertThat(MemberSettings.flag(spec, "peer-tls.enabled")).contains(value);
    }

    /** Members that have the setting keep it, so that the upgrade of the operator does not restart them. */
    @ParameterizedTest
    @CsvSource({"cluster.prepare-reservations", "decompress-bodies", "storage.tail-slots"})
    void passesARemovedSettingOnlyToVersionsThatHaveIt(String key) {
        String config = "config: {" + key + ": x}";
        assertThat(passed("0.5.9", config)).isEqualTo(key);
        assertThat(passed("0.6.0", config)).isEmpty();
        assertThat(MemberSettings.nearest(key)).isNotEqualTo(key);
    }

    @Test
    void passesUnknownKeysOnlyToNewerVersions() {
        String config = "config: {future: x}";
        assertThat(List.of("0.5.0", BuildVersion.VERSION, BuildVersion.VERSION + "-rc.7"))
                .allMatch(version -> passed(version, config).isEmpty());
        assertThat(List.of(BuildVersion.VERSION + "1", "0.100.0", "99999999999999999999.0.0"))
                .allMatch(version -> passed(version, config).equals("future"));
    }

    @ParameterizedTest
    @CsvSource({
        "compaction.retension, compaction.retention",
        "oidc.clent-id, oidc.client-id",
        "tick, protocol.tick",
        "paxoskv.alpha, alpha",
        "auto-compaction-retention, compaction.retention"
    })
    void findsTheNearestSetting(String key, String nearest) {
        assertThat(MemberSettings.nearest(key)).isEqualTo(nearest);
    }

    @Test
    void knowsEachVariableThatAReleaseRead() throws IOException {
        try (Stream<Path> files = Files.walk(Golden.path("kvstore-node/src/test/resources/released"))) {
            List<Path> lists =
                    files.filter(file -> file.endsWith("environment.txt")).toList();
            assertThat(lists)
                    .isNotEmpty()
                    .allSatisfy(list -> assertThat(Files.readAllLines(list))
                            // The second is only the start of the names that get a warning.
                            .filteredOn(name -> name.startsWith("PAXOSKV_") && !name.equals("PAXOSKV_ENCRYPT"))
                            .map(name -> name.replace("PAXOSKV_", "").toLowerCase(Locale.ROOT))
                            .allMatch(key -> MemberSettings.find(key).isPresent()));
        }
    }
}
