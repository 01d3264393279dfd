package dev.paxoskv.node.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.FollowOperation.Account;
import dev.paxoskv.node.statemachine.command.FollowOperation.ApplyRevisions;
import dev.paxoskv.node.statemachine.command.FollowOperation.AuthVersion;
import dev.paxoskv.node.statemachine.command.FollowOperation.Phase;
import dev.paxoskv.node.statemachine.command.FollowOperation.ReplaceUsers;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.OnBehalf;
import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How a following state machine takes over etcd's users. */
class CopiedUsersTest {
    private static final long SOURCE = 5;
    private static final Operation READ = Machine.prefix("app/");
    private static final Permission ALL = Permission.ofAllKeys(Permission.Access.READ);

    private final Machine copy = following();

    private static Machine following() {
        Machine machine = Machine.following();
        machine.machine().featureLevel(FeatureLevel.MIGRATION.number());
        machine.apply(new ApplyRevisions(Phase.FOLLOWING, 0, SOURCE, 1, List.of(), List.of(), List.of()));
        return machine;
    }

    /** Returns root, and readers with these passwords. */
    private static ReplaceUsers users(long revision, boolean enabled, Map<String, String> readers) {
        TreeMap<String, Account> users = new TreeMap<>(Map.of("root", new Account(new byte[0], List.of("root"))));
        readers.forEach((name, hash) -> users.put(name, new Account(Machine.bytes(hash), List.of("reader"))));
        return new ReplaceUsers(
                SOURCE, new AuthVersion(revision, enabled), new TreeMap<>(Map.of("reader", List.of(ALL))), users);
    }

    private void passes(Operation operation) {
        assertThat(copy.apply(new OnBehalf(Principal.ofCertificate("root"), operation)))
                .isInstanceOf(Reply.FollowReply.class);
    }

    private AuthState auth() {
        return copy.machine().view().auth();
    }

    private Operation readAs(String name) {
        return new OnBehalf(
                new Principal(name, Objects.requireNonNull(auth().user(name)).credential()), READ);
    }

    @Test
    void endsOnlyTheLoginsWhoseUserOrPasswordIsGone() {
        passes(users(4, true, Map.of("stays", "1", "changes", "2", "leaves", "3")));
        copy.apply(new Operation.AddTokenKey(new byte[1]));
        Operation stays = readAs("stays");
        List<Operation> ended = List.of(readAs("changes"), readAs("leaves"));

        passes(users(6, true, Map.of("stays", "1", "changes", "new")));

        assertThat(ended).map(copy::fail).containsOnly(ErrorCode.INVALID_TOKEN);
        assertThat(List.of(stays, readAs("changes"))).map(copy::apply).hasOnlyElementsOfType(Reply.RangeReply.class);
        assertThat(auth().tokenKeys()).hasSize(1);
        assertThat(copy.fail(new OnBehalf(Principal.ofCertificate("stays"), users(7, false, Map.of()))))
                .isEqualTo(ErrorCode.PERMISSION_DENIED);
        copy.machine().saveMeta();
        assertThat(new StateMachine(copy.store(), Limits.DEFAULT).stateHash())
                .isEqualTo(copy.machine().stateHash());
    }

    @Test
    void lateAndRepeatedRequestsNeverBringOlderUsersBack() {
        Random random = new Random(1);
        int newest = 0;
        for (int now = 4; now < 500; now++) {
            int sent = now + random.nextInt(8);
            passes(users(sent / 2, sent % 2 == 1, Map.of("u" + sent / 2, "")));
            newest = Math.max(newest, sent);
            assertThat(auth().users()).containsOnlyKeys("root", "u" + newest / 2);
            assertThat(auth().isEnabled()).isEqualTo(newest % 2 == 1);
        }
    }

    @Test
    void needsTheLevelTheSourceAndAnAdministrator() {
        ReplaceUsers good = users(2, true, Map.of());
        assertThat(copy.fail(new ReplaceUsers(6, good.version(), good.roles(), good.users())))
                .isEqualTo(ErrorCode.FOLLOW_CONFLICT);
        assertThat(copy.fail(new ReplaceUsers(SOURCE, good.version(), good.roles(), new TreeMap<>())))
                .isEqualTo(ErrorCode.INVALID_AUTH_MANAGEMENT);
        assertThat(copy.fail(users(0, false, Map.of()))).isEqualTo(ErrorCode.INVALID_FOLLOW_REQUEST);
        copy.machine().featureLevel(FeatureLevel.FOLLOW.number());
        assertThat(copy.fail(good)).isEqualTo(ErrorCode.COPIED_USERS_UNAVAILABLE);
        assertThat(auth().users()).isEmpty();
    }

    /** An empty key sorts last in etcd, so its range has no keys. */
    @Test
    void anImportDropsAPermissionWithAnEmptyKeyButACommandOfTheLogKeepsIt() {
        Permission ignored = new Permission(Permission.Access.READ, new byte[0], new byte[1]);
        Permission single = new Permission(Permission.Access.READ, new byte[0], new byte[0]);
        ImportedState etcd = new ImportedState();
        etcd.addRole("reader", List.of(ignored, single, ALL));
        assertThat(etcd.authState().roles()).containsValue(new Role("reader", List.of(ALL)));

        ReplaceUsers logged = users(2, true, Map.of("app", ""));
        passes(new ReplaceUsers(
                SOURCE, logged.version(), new TreeMap<>(Map.of("reader", List.of(ignored))), logged.users()));
        assertThat(auth().roles()).containsValue(new Role("reader", List.of(ignored)));
        assertThat(copy.apply(readAs("app"))).isInstanceOf(Reply.RangeReply.class);
    }

    @Test
    void aChangeOfASharedRoleCopiesNoUser() {
        passes(users(2, true, Map.of("app", "")));
        AuthTable table = new AuthTable();
        table.restore(auth());
        Principal app = Principal.ofCertificate("app");

        assertThat(table.execute(new Operation.RevokePermission("reader", ALL.key(), ALL.rangeEnd())))
                .isNull();

        assertThat(table.state().user("app")).isSameAs(auth().user("app"));
        assertThat(Authorization.of(auth(), app).check(READ)).isNull();
        assertThat(Authorization.of(table.state(), app).check(READ)).isEqualTo(ErrorCode.PERMISSION_DENIED);
    }

    @Test
    void keepsTheLimitOfUsers() {
        Map<String, String> readers = new TreeMap<>();
        IntStream.range(0, AuthTable.MAX_USERS).forEach(i -> readers.put("u" + i, ""));
        assertThat(copy.fail(users(2, false, readers))).isEqualTo(ErrorCode.TOO_MANY_USERS);
        readers.remove("u0");
        passes(users(2, false, readers));
    }

    @Test
    void membersWithDifferentUsersHaveDifferentHashes() {
        Machine other = following();
        other.apply(users(2, false, Map.of("a", "1")));
        copy.apply(users(2, false, Map.of("a", "2")));
        assertThat(other.machine().chainHash()).isNotEqualTo(copy.machine().chainHash());
    }
}
