package dev.paxoskv.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.operator.admin.Answers;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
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
}
