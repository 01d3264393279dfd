package dev.paxoskv.node.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.paxoskv.node.platform.input.ConfigException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VariablesTest {
    private static List<String> check(Map<String, String> environment) {
        List<String> warnings = new ArrayList<>();
        Variables.checkInherited(environment, warnings::add);
        return warnings;
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        COMPACTION_RETENSION, COMPACTION_RETENTION
        STORAGE_QOUTA,        STORAGE_QUOTA
        REQUESTTIMEOUT,       REQUEST_TIMEOUT
        Data,                 DATA
        DAAT,                 DATA
        DATA_DIR,             DATA
        JOIN,                 CLUSTER_MODE=join
        SEEDS,                CLUSTER_SEEDS
        TLS_CERT,             TLS_CERT_FILE
        CLIENT_CERT_AUTH,     TLS_CLIENT_CERT_AUTH
        TLS_CLIENT_CERT_AUHT, TLS_CLIENT_CERT_AUTH
        """)
    void aNearMissStopsTheNodeAndSuggestsTheName(String typed, String intended) {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> check(Map.of("PAXOSKV_" + typed, "secret")))
                .withMessageStartingWith(
                        "PAXOSKV_" + typed + " is not a setting; did you mean PAXOSKV_" + intended + "?")
                .withMessageNotContaining("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLS", "TLS_ENABLED", "AUTH_ENABLED", "LOGIN_PASSWORD", "AUDIT_LOG", "DATA_PATH"})
    void aNameThatAsksForAProtectionStopsTheNodeUnlessItIsOff(String name) {
        assertThatExceptionOfType(ConfigException.class).isThrownBy(() -> check(Map.of("PAXOSKV_" + name, "true")));
        assertThat(check(Map.of("PAXOSKV_" + name, "false"))).hasSize(1);
    }

    @Test
    void aNearMissOfTheDirectoryPassesOnlyIfTheSettingHasItsValue() {
        assertThat(check(Map.of("PAXOSKV_DATA_DIR", "/volume", "PAXOSKV_DATA", "/volume")))
                .hasSize(1);
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> check(Map.of("PAXOSKV_DATA_DIR", "/volume", "PAXOSKV_DATA", "/image")))
                .withMessageContaining("first move its data");
    }

    @ParameterizedTest
    @CsvSource({"CLUSTER, CLUSTER_FILE", "JAVA_OPT, JAVA_OPTS", "MEMBER_PORT, MEMBER_HOST"})
    void aHarmlessNearMissGetsAWarning(String typed, String intended) {
        assertThat(check(Map.of("PAXOSKV_" + typed, "1")))
                .containsExactly("PAXOSKV_" + typed + " is not a setting, and is ignored; did you mean PAXOSKV_"
                        + intended + "?");
    }

    @Test
    void aByteOrderMarkBeforeAVariableStopsTheNode() {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> check(Map.of(Character.toString(0xFEFF) + "PAXOSKV_AUDIT_FILE", "a")))
                .withMessageContaining("byte order mark");
    }

    @ParameterizedTest
    @ValueSource(strings = {"VERSION", "IMAGE", "HOST", "IP", "PID", "PORT", "MODE", ""})
    void otherUnknownNamesGetAWarning(String name) {
        assertThat(check(Map.of("PAXOSKV_" + name, "4000", "PATH", "/bin")))
                .containsExactly("PAXOSKV_" + name + " is not a setting, and is ignored");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                // the operator, the image and the unit of systemd
                "CLUSTER_MODE CLUSTER_SEEDS NAME DATA PEER_ADDR HTTP_ADDR GRPC_ADDR INSECURE CLUSTER_FILE INDEX",
                "TLS_CERT_FILE TLS_KEY_FILE TLS_CA_FILE TLS_MODE TLS_PROTECT_ADMINISTRATION AUDIT_FILE",
                "ALLOWED_HOSTS ALLOWED_HOSTS_0_ SERVICE_ACCOUNT_ISSUER STORAGE_CACHE_MEGABYTES STORAGE_TAIL_ENTRIES",
                "OPERATOR_IMAGE OPERATOR_HOME",
                // the launcher and the scripts
                "HOME JAVA_OPTS LAUNCHER AOT_CACHE",
                // client commands
                "ENDPOINTS CONTEXT TIMEOUT CACERT CERT KEY USER PASSWORD PASSWORD_FILE TOKEN LOCK_KEY LOCK_REVISION",
                // the Services paxoskv and paxoskv-peers
                "SERVICE_HOST SERVICE_PORT SERVICE_PORT_HTTP PORT PORT_4000_TCP PORT_4000_TCP_ADDR",
                "PEERS_SERVICE_HOST PEERS_PORT PEERS_PORT_3000_TCP_PROTO PEERS_PORT_3000_TCP_PORT"
            })
    void acceptsTheVariablesOfTheProjectAndOfKubernetes(String names) {
        for (String name : names.split(" ", -1)) {
            assertThat(check(Map.of("PAXOSKV_" + name, "tcp://10.0.0.1:4000"))).isEmpty();
        }
    }
}
