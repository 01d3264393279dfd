package dev.paxoskv.node.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.paxoskv.node.data.codec.OperationCodec;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageEngine;
import dev.paxoskv.node.data.storage.StorageEngines;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.Payload;
import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.platform.tls.TestCertificates;
import dev.paxoskv.node.server.config.NodeConfig;
import dev.paxoskv.node.server.service.auth.RequiredLogin;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginCheckTest {
    private static final Operation PUT = Operation.Put.of(new byte[1], new byte[1]);
    private static final Operation ENABLE =
            new Operation.OnBehalf(Principal.ofCertificate("root"), new Operation.SwitchAuth(true));

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "name=n1, BY_DEFAULT",
        "tls.mode=optional, BY_DEFAULT",
        "listen=127.0.0.1, NO",
        "tls.client-cert-auth=true, NO",
        "insecure=true, NO",
        "login.required=false, NO",
        "insecure=true login.required=true, BY_SETTING"
    })
    void aNodeThatStrangersReachRequiresALoginByDefault(String settings, RequiredLogin rule) {
        assertThat(start(settings)).isEqualTo(rule);
    }

    @Test
    void aMemberThatWasOpenStopsUntilItsOwnerDecides() {
        runAndKill(PUT);
        assertStops();
        assertStops();
        assertThat(start("login.required=false")).isEqualTo(RequiredLogin.NO);
        assertStops();
        assertThat(start("login.required=true")).isEqualTo(RequiredLogin.BY_SETTING);
        assertStartsClosed();
        assertThat(start("tls.client-cert-auth=true")).isEqualTo(RequiredLogin.NO);
        assertStops();
    }

    @Test
    void aMemberThatHasAlwaysBeenClosedRestarts() {
        assertStartsClosed();
        runAndKill(PUT);
        assertStartsClosed();
    }

    /** A restore and a recovery create such a directory. */
    @Test
    void aMemberThatHasNeverRunStartsClosed() {
        try (NodeStorage storage = engine().open(directory, StorageOptions.defaults())) {
            form(storage);
        }
        assertStartsClosed();
    }

    @Test
    void aMemberStartsIfOnlyItsLogHasTheLogin() {
        runAndKill(ENABLE);
        assertStartsClosed();
    }

    @Test
    void aMemberStartsIfItsCheckpointHasTheLogin() {
        runAndKill(PUT);
        try (NodeStorage storage = engine().open(directory, StorageOptions.defaults())) {
            StateMachine machine = new StateMachine(storage.state(), Limits.DEFAULT);
            machine.featureLevel(FeatureLevel.AUTH.number());
            machine.apply(1, 0, 0, new Operation.OpenSession(storage.member().value(), 1));
            machine.apply(1, 1, 0, new Operation.AddUser("root", new byte[0]));
            machine.apply(1, 2, 0, new Operation.GrantRole("root", "root"));
            machine.apply(1, 3, 0, ENABLE);
            machine.finishSlot(1);
            machine.saveMeta();
            storage.checkpoint(1).join();
        }
        assertStartsClosed();
    }

    private void assertStops() {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> start("name=n1"))
                .withMessageContaining("PAXOSKV_LOGIN_REQUIRED=false");
    }

    private void assertStartsClosed() {
        assertThat(start("name=n1")).isEqualTo(RequiredLogin.BY_DEFAULT);
    }

    private RequiredLogin start(String settings) {
        NodeConfig config = config(settings);
        try (NodeStorage opened = engine().openUnloaded(directory, StorageOptions.defaults())) {
            LoginCheck.check(config, opened);
        }
        return config.tokens().requiredLogin();
    }

    private void runAndKill(Operation operation) {
        try (NodeStorage storage = engine().open(directory, StorageOptions.defaults())) {
            form(storage);
            Ballot ballot = new Ballot(1, storage.member());
            Entry entry = Entry.Batch.of(List.of(new Command(1, 1, 0, new Payload(OperationCodec.encode(operation)))));
            storage.append(List.of(
                    new LogRecord.Promised(ballot),
                    new LogRecord.Accepted(new AcceptedEntry(1, ballot, entry)),
                    new LogRecord.ChosenUpTo(1)));
        }
    }

    private static void form(NodeStorage storage) {
        Member only = new Member(storage.member(), "n1", Member.Role.VOTER, "a:1", "a:2", "a:3");
        storage.form(new Genesis(new ClusterId(1), 64, new Configuration(1, List.of(only))));
    }

    private StorageEngine engine() {
        return StorageEngines.named(config("name=n1").engine());
    }

    private NodeConfig config(String settings) {
        TestCertificates node = TestCertificates.NODE;
        Map<String, String> all = new HashMap<>(Map.of(
                "paxoskv.data", directory.toString(),
                "paxoskv.listen", "0.0.0.0",
                "paxoskv.tls.cert-file", node.certificate().toString(),
                "paxoskv.tls.key-file", node.key().toString(),
                "paxoskv.tls.ca-file", node.authority().toString()));
        for (String setting : settings.split(" ", -1)) {
            String[] parts = setting.split("=", 2);
            all.put("paxoskv." + parts[0], parts[1]);
        }
        return NodeConfig.read(
                new SmallRyeConfigBuilder().withSources(new PropertiesConfigSource(all, "test", 100)),
                Map.of(),
                _ -> {});
    }
}
