package dev.paxoskv.node.service.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.api.LocalKeyValueService;
import dev.paxoskv.node.config.NodeConfig;
import dev.paxoskv.node.replica.request.RequestException;
import dev.paxoskv.node.statemachine.User;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RootPasswordTest {
    private final LocalKeyValueService store = new LocalKeyValueService();
    private final Passwords passwords = new Passwords(10);
    private final List<String> warnings = new ArrayList<>();
    private final Map<String, Boolean> stale = new HashMap<>();

    @TempDir
    Path directory;

    @Test
    void aMemberReportsThatAnotherOneHasBroughtAnOldPasswordBack() throws IOException {
        RootPassword updated = start("a", "new");
        start("b", "new");
        checkTenTimes(updated);
        assertThat(stale).containsEntry("a", false);
        assertThat(warnings).isEmpty();

        RootPassword returning = start("c", "leaked");
        checkTenTimes(updated);
        assertThat(stale).containsEntry("a", true).containsEntry("c", false);
        assertThat(warnings).singleElement().asString().contains("password of root", "differs");

        file("c", "new");
        returning.check();
        updated.check();
        assertThat(stale).doesNotContainValue(true);
        assertThat(warnings).hasSize(1);
    }

    @Test
    void otherMembersAndRestartsEndNoLogin() throws IOException {
        start("a", "secret");
        assertThat(opensWith("secret")).isTrue();
        long revision = store.auth().revision();
        start("b", "secret");
        assertThat(store.auth().revision()).isEqualTo(revision);
    }

    @Test
    void aMemberWithTheOldFileDoesNotTakeAChangeBack() throws IOException {
        RootPassword early = start("a", "old");
        RootPassword late = start("b", "old");
        file("a", "new");
        early.check();
        late.check();
        assertThat(opensWith("new")).isTrue();
    }

    @Test
    void replacesThePasswordOfExistingData() throws IOException {
        write(new Operation.AddUser("root", passwords.hash("former")));
        start("a", "first");
        assertThat(opensWith("first")).isTrue();
        RootPassword member = start("a", "second");
        assertThat(opensWith("second")).isTrue();
        write(new Operation.SwitchAuth(false));
        member.check();
        assertThat(opensWith("second")).isTrue();
    }

    @Test
    void keepsThePasswordWhileTheFileIsUnusable() throws IOException {
        RootPassword member = start("a", "old");
        file("a", "");
        checkTenTimes(member);
        assertThat(opensWith("old")).isTrue();
        assertThat(warnings).singleElement().asString().contains("on one line");
        file("a", "new");
        checkTenTimes(member);
        assertThat(opensWith("new")).isTrue();
    }

    @Test
    void repeatsAFailedAttempt() throws IOException {
        store.failWith(RequestException.Kind.NOT_SERVING);
        RootPassword member = start("a", "secret");
        assertThat(store.auth().isEnabled()).isFalse();
        store.failWith(null);
        member.check();
        assertThat(opensWith("secret")).isTrue();
        assertThat(warnings).isEmpty();
    }

    @Test
    void reportsARootThatCannotHaveAPassword() throws IOException {
        write(new Operation.AddUser("root", new byte[0]));
        checkTenTimes(start("a", "secret"));
        assertThat(store.auth().isEnabled()).isFalse();
        assertThat(warnings).singleElement().asString().contains("created without a password");
    }

    @Test
    void theSettingClosesTheNodeAndNeedsAUsableFile() throws IOException {
        assertThat(configWith(file("a", "secret")).tokens().loginRequired()).isTrue();
        assertThatThrownBy(() -> configWith(file("a", ""))).hasMessageContaining("on one line");
    }

    @Test
    void readsOneLine() throws IOException {
        for (String text : List.of(" pä:ss ", " pä:ss \n", "\uFEFF pä:ss \r\n\r\n")) {
            assertThat(RootPassword.read(file("a", text))).isEqualTo(" pä:ss ");
        }
        for (String text : List.of("", " \n", "one\ntwo")) {
            assertThatThrownBy(() -> RootPassword.read(file("a", text))).hasMessageContaining("on one line");
        }
        assertThatThrownBy(() -> RootPassword.read(directory.resolve("missing")))
                .hasMessageContaining("cannot read");
    }

    @Test
    void clientsCannotChangeWhatTheFileDecides() {
        Operation ofRoot = new Operation.ChangePassword("root", new byte[1]);
        RequiredLogin rules = new RequiredLogin(true, true);
        for (Operation change : List.of(ofRoot, new Operation.SwitchAuth(false))) {
            assertThatThrownBy(() -> rules.check(change)).hasMessageContaining("root-password-file");
        }
        rules.check(new Operation.ChangePassword("alice", new byte[1]));
        rules.check(new Operation.SwitchAuth(true));
        new RequiredLogin(true, false).check(ofRoot);
    }

    private static NodeConfig configWith(Path file) {
        Map<String, String> settings = Map.of("paxoskv.login.root-password-file", file.toString());
        return NodeConfig.read(
                new SmallRyeConfigBuilder().withSources(new PropertiesConfigSource(settings, "test", 100)),
                Map.of(),
                _ -> {});
    }

    private RootPassword start(String name, String password) throws IOException {
        RootPassword member = new RootPassword(
                store, file(name, password), passwords, warnings::add, isStale -> stale.put(name, isStale));
        member.check();
        return member;
    }

    private static void checkTenTimes(RootPassword member) {
        for (int i = 0; i < 10; i++) {
            member.check();
        }
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    private void write(Operation change) {
        store.write(new Operation.OnBehalf(Principal.NODE, change)).join();
    }

    private boolean opensWith(String password) {
        User root = store.auth().user("root");
        return store.auth().isEnabled() && root != null && passwords.matches(password, root.password());
    }
}
