package dev.paxoskv.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.admin.Answers;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import dev.paxoskv.operator.manifests.Golden;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NewerSettingsTest {

    private static Optional<String> warning(String key, String... versions) {
        return NewerSettings.warning(
                Serialization.unmarshal("---\nconfig: {" + key + ": x}", PaxosKVClusterSpec.class),
                Stream.of(versions)
                        .map(version -> Answers.status("a", "c", true, 1, version, 17))
                        .toList());
    }

    /** A new setting of the node fails this test until the operator knows that the last release lacks it. */
    @Test
    void namesEachKeyThatTheLastReleaseLacks() throws IOException {
        List<String> known =
                Files.readAllLines(Golden.path("kvstore-node/src/test/resources/released/2d8d786d/settings.txt"));
        List<String> keys = documentedSettings().stream()
                .filter(key -> !key.startsWith("tls.")) // the resource rejects them
                .toList();

        assertThat(keys)
                .contains("alpha", "login.ttl", "peer-tls.key-file")
                .allSatisfy(key -> assertThat(warning(key, "0.5.0").isEmpty())
                        .as(key)
                        .isEqualTo(known.contains("paxoskv." + key)));
    }

    @Test
    void warnsUntilAllMembersHaveTheSetting() {
        assertThat(warning("grpc-gateway", "0.6.0", "0.5.9"))
                .contains("members are too old to obey spec.config.grpc-gateway (added in 0.6): raise spec.version");
        assertThat(warning("grpc-gateway", "0.6.0", "0.10.0")).isEmpty();
        assertThat(warning("decompress-bodies", "0.5.0")).isEmpty();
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
