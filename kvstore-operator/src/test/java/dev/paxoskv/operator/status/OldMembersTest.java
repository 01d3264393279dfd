package dev.paxoskv.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.operator.admin.Answers;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import dev.paxoskv.operator.manifests.Golden;
import dev.paxoskv.operator.trial.BuildVersion;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OldMembersTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0.1.0-SNAPSHOT | 2  | tls: {mode: SelfManaged}                       | spec.tls.mode
        0.1.0-SNAPSHOT | 2  | tls: {mode: Disabled}                          | ''
        0.1.0-SNAPSHOT | 2  | auth: {enabled: true}                          | spec.auth
        0.1.0-SNAPSHOT | 9  | tls: {clientCertAuth: true, crlSecret: c}      | spec.tls.clientCertAuth, spec.tls.crlSecret
        0.1.0-SNAPSHOT | 9  | tls: {trustIssuerForClients: false}            | spec.tls.trustIssuerForClients
        0.1.0-SNAPSHOT | 9  | tls: {trustIssuerForClients: true}             | ''
        0.1.0-SNAPSHOT | 9  | archive: {destination: {claimName: c}}         | spec.archive
        0.1.0-SNAPSHOT | 11 | tls: {clientCertAuth: true, clientCaSecret: c} | ''
        0.1.0-SNAPSHOT | 11 | archive: {destination: {encryptionSecret: c}}  | spec.archive.destination.encryptionSecret
        0.2.0          | 9  | archive: {destination: {encryptionSecret: c}}  | ''
        0.1.0-SNAPSHOT | 11 | classes: [{name: a, users: [u]}]               | spec.classes
        0.2.0          | 11 | classes: [{name: a, users: [u]}]               | ''
        0.1.0-SNAPSHOT | 11 | config: {max.txn.ops: '9', login.ttl: 1m}      | spec.config.login.ttl, spec.config.max.txn.ops
        0.1.0-SNAPSHOT | 11 | config: {no-such-setting: '1'}                 | ''
        0.2.0          | 11 | config: {login.ttl: 1m}                        | ''
        0.10.0         | 9  | tls: {clientCertAuth: true}                    | ''
        """)
    void namesWhatOneOldMemberIgnores(String version, int level, String setting, String ignored) {
        PaxosKVClusterSpec spec = Serialization.unmarshal("---\n" + setting, PaxosKVClusterSpec.class);
        List<AdminWire.Status> members = List.of(
                Answers.status("a", "c", true, 1, "0.2.0", level),
                Answers.status("b", "c", true, 1, version, level),
                Answers.status("new", null, false, 0, version, 0));

        Optional<String> warning = OldMembers.warning(spec, members);

        assertThat(warning.map(text -> text.replaceAll(".* obey |:.*", "")).orElse(""))
                .isEqualTo(ignored);
    }

    /** A new setting of the node fails this test until the operator knows that releases lack it. */
    @ParameterizedTest
    @CsvSource({
        "0.1.0-SNAPSHOT, 2, 6ede42f",
        "0.1.0-SNAPSHOT, 9, 6ede42f e026921",
        "0.1.0-SNAPSHOT, 11, 6ede42f e026921 2a2e3c3f",
        "0.2.0, 11, 6ede42f e026921 2a2e3c3f 04b18252",
        "0.3.1, 11, 6ede42f e026921 2a2e3c3f 04b18252 039cfb60",
        "0.4.0, 11, 6ede42f e026921 2a2e3c3f 04b18252 039cfb60 daab74b1",
        "0.5.0, 11, 6ede42f e026921 2a2e3c3f 04b18252 039cfb60 daab74b1 2d8d786d"
    })
    void namesEachKeyOfTheConfigThatIsNewerThanTheRelease(String version, int level, String releases)
            throws IOException {
        Set<String> known = new HashSet<>();
        for (String release : releases.split(" ", -1)) {
            known.addAll(Files.readAllLines(
                    Golden.path("kvstore-node/src/test/resources/released/" + release + "/settings.txt")));
        }
        List<AdminWire.Status> members = List.of(Answers.status("a", "c", true, 1, version, level));
        List<String> keys = documentedSettings().stream()
                .filter(key -> !key.startsWith("tls.")) // the resource rejects them
                .toList();

        assertThat(keys).contains("alpha", "login.ttl", "peer-tls.key-file").allSatisfy(key -> {
            PaxosKVClusterSpec spec =
                    Serialization.unmarshal("---\nconfig: {" + key + ": x}", PaxosKVClusterSpec.class);
            assertThat(OldMembers.warning(spec, members).isEmpty()).as(key).isEqualTo(known.contains("paxoskv." + key));
        });
    }

    @Test
    void advisesTheReleaseThatHasASetting() {
        PaxosKVClusterSpec spec =
                Serialization.unmarshal("---\nconfig: {grpc-gateway: 'false'}", PaxosKVClusterSpec.class);
        assertThat(OldMembers.warning(spec, List.of(Answers.status("a", "c", true, 1, "0.5.0", 17))))
                .contains("members are too old to obey spec.config.grpc-gateway: set spec.version to 0.6.x");
        assertThat(OldMembers.warning(spec, List.of(Answers.status("a", "c", true, 1, "0.6.0", 17))))
                .isEmpty();
    }

    @Test
    void advisesEachMinorVersionUpToThatOfThisBuild() {
        assertThat(BuildVersion.VERSION).as("OldMembers.OWN_MINOR").startsWith("0." + OldMembers.OWN_MINOR + ".");
        PaxosKVClusterSpec spec =
                Serialization.unmarshal("---\nconfig: {storage.compare-interval: 1h}", PaxosKVClusterSpec.class);
        assertThat(OldMembers.warning(spec, List.of(Answers.status("a", "c", true, 1, "0.2.0", 11)))
                        .orElseThrow())
                .endsWith("to 0.3.x, and then to 0.4.x, and then to 0.5.x");
        assertThat(OldMembers.warning(spec, List.of(Answers.status("a", "c", true, 1, BuildVersion.FULL, 11))))
                .isEmpty();
    }

    /** The node's {@code SettingsPageTest} generates this page from all settings. */
    private static List<String> documentedSettings() throws IOException {
        return Pattern.compile("(?m)^\\| \\*\\*`([^`]+)`")
                .matcher(Files.readString(Golden.path("src-docs/reference/settings.md")))
                .results()
                .map(row -> row.group(1))
                .toList();
    }
}
