package dev.paxoskv.node.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Operation.GrantRole;
import dev.paxoskv.node.statemachine.command.Operation.OnBehalf;
import dev.paxoskv.node.statemachine.command.Operation.RemoveClass;
import dev.paxoskv.node.statemachine.command.Operation.SetClass;
import dev.paxoskv.node.statemachine.command.Operation.SetQuota;
import dev.paxoskv.node.statemachine.command.Operation.SwitchAuth;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply.ClassReply;
import dev.paxoskv.node.statemachine.command.RequestClass;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which class a request has, and how the state machine keeps the classes. */
class ClassRulesTest {
    private final Machine machine = new Machine();

    @BeforeEach
    void upgrade() {
        machine.machine().featureLevel(FeatureLevel.CLASSES.number());
    }

    private static List<String> words(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" ", -1));
    }

    private static RequestClass rule(String name, String users, String roles, String prefixes) {
        return new RequestClass(
                name,
                words(users),
                words(roles),
                words(prefixes).stream().map(Machine::bytes).toList(),
                3,
                4,
                5);
    }

    private void set(RequestClass rule) {
        assertThat(machine.apply(new SetClass(rule))).isEqualTo(new ClassReply(1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''    | ''      | a/x   | short
        ''    | ''      | a/b/  | long
        ''    | ''      | a/b0  | short
        ''    | ''      | c/1   | short
        ''    | ''      | a     |
        ''    | ''      | ''    |
        alice | dev     | a/b/c | alice
        alice | ''      | ''    | alice
        alice | ''      | log/1 | logs
        bob   | ''      | log/1 | logs
        bob   | ''      | a/x   | short
        bob   | dev     | a/b/c | dev
        carol | ops dev | x     | dev
        carol | dev ops | log/1 | logs
        dev   | alice   | x     |
        """)
    void aUserComesBeforeARoleAndThenTheLongestPrefixWins(
            String user, String roles, String key, @Nullable String expected) {
        set(rule("twin", "", "", "a/"));
        set(rule("short", "", "", "a/ c/"));
        set(rule("long", "", "", "a/b/"));
        set(rule("alice", "alice", "", ""));
        set(rule("logs", "alice bob", "ops", "log/"));
        set(rule("ops", "", "ops", ""));
        set(rule("dev", "", "dev", ""));

        RequestClass found = machine.machine().view().classes().match(user, words(roles), Machine.bytes(key));

        assertThat(found == null ? null : found.name()).isEqualTo(expected);
    }

    @Test
    void classesSurviveARestartAndARestore() {
        RequestClass rule = rule("a", "zoë bob", "dev", "x/ y/");
        set(rule("a", "replaced", "", ""));
        set(rule);
        machine.apply(new SetQuota(new byte[0], 1, 0));
        machine.machine().saveMeta();

        try (CapturedState state = machine.machine().capture()) {
            ExportedState restored = ExportedState.of(StateRestorer.withoutSessions(state.sessions()));
            assertThat(restored.classes().all()).containsExactly(rule);
            assertThat(restored.quotas()).hasSize(1);
        }
        StateMachine restarted = new StateMachine(machine.store(), Limits.DEFAULT);
        assertThat(restarted.view().classes().all()).containsExactly(rule);
        assertThat(restarted.stateHash()).isEqualTo(machine.machine().stateHash());
    }

    @Test
    void aFullTableAcceptsOnlyReplacements() {
        for (int i = 0; i < ClassTable.MAX_CLASSES; i++) {
            set(rule("c" + i, "u", "", ""));
        }
        assertThat(machine.fail(new SetClass(rule("more", "u", "", "")))).isEqualTo(ErrorCode.TOO_MANY_CLASSES);
        assertThat(machine.fail(new RemoveClass("more"))).isEqualTo(ErrorCode.CLASS_NOT_FOUND);
        set(rule("c0", "other", "", ""));
        machine.apply(new RemoveClass("c1"));
        set(rule("more", "u", "", ""));
    }

    @Test
    void aChangeNeedsAValidClassAnAdministratorAndTheFeatureLevel() {
        assertThat(machine.fail(new SetClass(rule("a", "u ".repeat(16) + "u", "", ""))))
                .isEqualTo(ErrorCode.INVALID_CLASS);
        machine.apply(new AddUser("root", new byte[0]));
        machine.apply(new AddUser("alice", new byte[0]));
        machine.apply(new GrantRole("root", "root"));
        machine.apply(new SwitchAuth(true));
        SetClass change = new SetClass(rule("a", "alice", "", ""));

        assertThat(machine.fail(new OnBehalf(Principal.ofCertificate("alice"), change)))
                .isEqualTo(ErrorCode.PERMISSION_DENIED);
        machine.machine().featureLevel(FeatureLevel.CLASSES.number() - 1);
        assertThat(machine.fail(change)).isEqualTo(ErrorCode.CLASSES_UNAVAILABLE);
        assertThat(machine.fail(new OnBehalf(Principal.ofCertificate("root"), change)))
                .isEqualTo(ErrorCode.CLASSES_UNAVAILABLE);
    }
}
