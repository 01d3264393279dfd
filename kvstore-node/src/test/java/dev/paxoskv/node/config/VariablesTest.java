package dev.paxoskv.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VariablesTest {
    private static List<String> check(Map<String, String> environment) {
        List<String> warnings = new ArrayList<>();
        Variables.check(environment, _ -> false, new Flaws.Collector(warnings::add));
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
        CLUSTER,              CLUSTER_FILE
        TLS_CERT,             TLS_CERT_FILE
        CLIENT_CERT_AUTH,     TLS_CLIENT_CERT_AUTH
        JAVA_OPT,             JAVA_OPTS
        """)
    void aNearMissSuggestsTheName(String typed, String intended) {
        assertThat(check(Map.of("PAXOSKV_" + typed, "secret")))
                .singleElement()
                .asString()
                .startsWith("PAXOSKV_" + typed + " is not a setting, and is ignored; did you mean PAXOSKV_" + intended
                        + "?")
                .doesNotContain("secret");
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
                "ALLOWED_HOSTS ALLOWED_HOSTS_0_ SERVICE_ACCOUNT_ISSUER STORAGE_CACHE_MEGABYTES STORAGE_TAIL_SLOTS",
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
