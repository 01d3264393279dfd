package dev.paxoskv.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.paxoskv.node.config.ConfigException;
import dev.paxoskv.node.config.NodeConfig;
import dev.paxoskv.node.paxos.formation.Invitation;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.storage.StorageEngines;
import dev.paxoskv.node.storage.StorageOptions;
import dev.paxoskv.node.tls.NodeTls;
import dev.paxoskv.node.transport.PeerChannels;
import dev.paxoskv.node.transport.formation.PeerIdentify;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlaintextCheckTest {
    private static final Map<String, String> PUBLIC =
            Map.of("paxoskv.name", "n1", "paxoskv.peer-addr", "kv.example.org:3000");

    private static NodeConfig config(Map<String, String> settings) {
        return NodeConfig.read(
                new SmallRyeConfigBuilder().withSources(new PropertiesConfigSource(settings, "test", 100)),
                Map.of(),
                _ -> {});
    }

    private static Optional<Member> member(String host) {
        return Optional.of(
                new Member(new MemberId(1), "n1", Member.Role.VOTER, host + ":3000", host + ":4000", host + ":5000"));
    }

    @Test
    void rejectsNewNodeAndSaysWhatToDo() {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> PlaintextCheck.check(config(PUBLIC), Optional.empty()))
                .withMessageContaining("--tls-cert")
                .withMessageContaining("--insecure");
    }

    @Test
    void rejectsMemberThatWasOnlyLocal() {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> PlaintextCheck.check(config(PUBLIC), member("localhost")));
    }

    @Test
    void acceptsUpgradedMemberOfPublicCluster() {
        assertThatCode(() -> PlaintextCheck.check(config(PUBLIC), member("kv.example.org")))
                .doesNotThrowAnyException();
    }

    @Test
    void invitedMemberKeepsItsDataUnlessItCouldStartAsANewNode(@TempDir Path directory) {
        Map<String, String> settings = new HashMap<>(PUBLIC);
        settings.put("paxoskv.data", directory.toString());
        StorageEngines.named(config(settings).engine())
                .open(directory, StorageOptions.defaults())
                .close();
        Invitation invitation = new Invitation(new ClusterId(1), "localhost:1");
        try (PeerChannels channels = new PeerChannels(NodeTls.OFF)) {
            PeerIdentify identify = new PeerIdentify(channels);
            assertThatExceptionOfType(ConfigException.class)
                    .isThrownBy(() -> new Rejoin(config(settings), identify).accept(invitation));

            settings.put("paxoskv.insecure", "true");
            assertThat(new Rejoin(config(settings), identify).accept(invitation))
                    .hasFileName("before-recovery-1");
        }
    }

    @Test
    void acceptsLocalNode() {
        assertThatCode(() -> PlaintextCheck.check(config(Map.of()), Optional.empty()))
                .doesNotThrowAnyException();
    }
}
