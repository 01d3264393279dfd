package dev.paxoskv.node.server.service.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.config.NodeConfig;
import dev.paxoskv.node.server.replica.request.RequestException;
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
    void aReturningMemberReportsItsOldFileAndDoesNotApplyIt() throws IOException {
        RootPassword updated = start("a", "leaked");
        start("b", "leaked");
        file("a", "new");
        updated.check();
        assertThat(warnings).isEmpty();

        RootPassword returning = start("b", "leaked");
        checkTenTimes(returning);
        assertThat(opensWith("new")).isTrue();
        assertThat(stale).containsEntry("a", false).containsEntry("b", true);
        assertThat(warnings).singleElement().asString().contains("password of root", "differs");

        file("b", "new");
        returning.check();
        assertThat(stale).doesNotContainValue(true);
        assertThat(warnings).hasSize(1);
    }

    @Test
    void aNewMemberAppliesOnlyLaterChangesOfItsFile() throws IOException {
        start("a", "new");
        saved("b").beginAsNewMember();
        start("b", "leaked");
        assertThat(opensWith("new")).isTrue();
        start("b", "newer");
        assertThat(opensWith("newer")).isTrue();
    }

    @Test
    void aNewMemberAppliesAChangeBetweenItsStartAndItsFirstCheck() throws IOException {
        start("a", "leaked");
        saved("b").beginAsNewMember();
        RootPassword joining = create("b", "leaked");
        file("b", "new");
        joining.check();
        assertThat(opensWith("new")).isTrue();
    }

    @Test
    void aFileResetsThePasswordAgainAfterAStartWithoutIt() throws IOException {
        saved("a").beginAsNewMember();
        start("a", "reset");
        saved("a").forget();
        write(new Operation.ChangePassword("root", passwords.hash("forgotten")));
        start("a", "reset");
        assertThat(opensWith("reset")).isTrue();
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
    void doesNotApplyAPasswordWithWhiteSpaceAroundIt() throws IOException {
        RootPassword member = start("a", "old");
        file("a", "new \n");
        checkTenTimes(member);
        assertThat(opensWith("old")).isTrue();
        assertThat(warnings).singleElement().asString().contains("ends with white space");
        file("a", "new words\n");
        checkTenTimes(member);
        assertThat(opensWith("new words")).isTrue();
    }

    @Test
    void keepsSuchAPasswordIfTheClusterHasIt() throws IOException {
        write(new Operation.AddUser("root", passwords.hash("old ")));
        checkTenTimes(start("a", "old \n"));
        assertThat(opensWith("old ")).isTrue();
        assertThat(warnings).isEmpty();
    }

    @Test
    void suchAPasswordStopsOnlyANodeThatFoundsAClusterAlone() throws IOException {
        Path file = file("a", "secret\u00a0\n");
        Path data = directory.resolve("data");
        assertThatThrownBy(() -> configWith(file, "paxoskv.data", data.toString()))
                .hasMessageContaining("ends with white space");

        configWith(file, "paxoskv.cluster.seeds", "other:3000");
        Files.createDirectories(data.resolve("paxoskv.mv"));
        configWith(file, "paxoskv.data", data.toString());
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
    void replacesARootWithoutAPasswordWhileAuthenticationIsDisabled() throws IOException {
        write(new Operation.AddUser("root", new byte[0]));
        start("a", "secret");
        assertThat(opensWith("secret")).isTrue();
    }

    @Test
    void letsTheOwnerIntoAClusterWhoseRootHasNoPassword() throws IOException {
        write(new Operation.AddUser("root", new byte[0]));
        write(new Operation.GrantRole("root", "root"));
        write(new Operation.SwitchAuth(true));
        checkTenTimes(start("a", "secret"));
        assertThat(opensWith("root-recovery", "secret")).isTrue();
        assertThat(warnings).isEmpty();
    }

    @Test
    void theSettingClosesTheNodeAndNeedsAUsableFile() throws IOException {
        assertThat(configWith(file("a", "secret")).tokens().requiredLogin()).isEqualTo(RequiredLogin.BY_PASSWORD_FILE);
        assertThatThrownBy(() -> configWith(file("a", ""))).hasMessageContaining("on one line");
    }

    @Test
    void readsOneLine() throws IOException {
        for (String text : List.of(" pä:ss ", " pä:ss \n \t\n", "\uFEFF pä:ss \r\n\r\n")) {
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
        RequiredLogin rules = RequiredLogin.BY_PASSWORD_FILE;
        for (Operation change : List.of(ofRoot, new Operation.SwitchAuth(false))) {
            assertThatThrownBy(() -> rules.check(change)).hasMessageContaining("root-password-file");
        }
        rules.check(new Operation.ChangePassword("alice", new byte[1]));
        rules.check(new Operation.SwitchAuth(true));
        RequiredLogin.BY_SETTING.check(ofRoot);
    }

    private static NodeConfig configWith(Path file) {
        return configWith(file, "paxoskv.name", "a");
    }

    private static NodeConfig configWith(Path file, String setting, String value) {
        Map<String, String> settings = Map.of("paxoskv.login.root-password-file", file.toString(), setting, value);
        return NodeConfig.read(
                new SmallRyeConfigBuilder().withSources(new PropertiesConfigSource(settings, "test", 100)),
                Map.of(),
                _ -> {});
    }

    private RootPassword start(String name, String password) throws IOException {
        RootPassword member = create(name, password);
        member.check();
        return member;
    }

    private RootPassword create(String name, String password) throws IOException {
        return new RootPassword(
                store,
                file(name, password),
                saved(name),
                passwords,
                warnings::add,
                isStale -> stale.put(name, isStale));
    }

    private AppliedPassword saved(String name) throws IOException {
        return new AppliedPassword(Files.createDirectories(directory.resolve("data-" + name)));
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
        return opensWith("root", password);
    }

    private boolean opensWith(String name, String password) {
        User user = store.auth().user(name);
        return store.auth().isEnabled()
                && user != null
                && user.isAdministrator()
                && passwords.matches(password, user.password());
    }
}
