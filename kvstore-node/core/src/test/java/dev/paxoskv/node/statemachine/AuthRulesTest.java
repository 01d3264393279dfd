package dev.paxoskv.node.statemachine;

import static dev.paxoskv.node.statemachine.Machine.bytes;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.Denial;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.AddRole;
import dev.paxoskv.node.statemachine.command.Operation.AddTokenKey;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Operation.ChangePassword;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRole;
import dev.paxoskv.node.statemachine.command.Operation.DeleteUser;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.GrantPermission;
import dev.paxoskv.node.statemachine.command.Operation.GrantRole;
import dev.paxoskv.node.statemachine.command.Operation.OnBehalf;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.RevokeLease;
import dev.paxoskv.node.statemachine.command.Operation.RevokeRole;
import dev.paxoskv.node.statemachine.command.Operation.SwitchAuth;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.command.Permission.Access;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.store.KeyRange;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks the permissions of users. Alice may read the keys from a to c, exclusive, and write the key w. */
class AuthRulesTest {
    private static final byte[] NONE = {};
    private static final byte[] OPEN_END = {0};

    private final Machine machine = new Machine();
    private Principal alice = Principal.ANONYMOUS;
    private Principal root = Principal.ANONYMOUS;

    @BeforeEach
    void enable() {
        machine.machine().featureLevel(FeatureLevel.AUTH.number());
        machine.put("a", "1");
        machine.put("z", "1");
        done(new AddUser("root", bytes("hash")));
        done(new GrantRole("root", "root"));
        done(new AddUser("alice", bytes("hash")));
        done(new AddRole("some"));
        done(new GrantRole("alice", "some"));
        grant(Access.READ, "a", "c");
        grant(Access.WRITE, "w", "");
        done(new SwitchAuth(true));
        alice = login("alice");
        root = login("root");
    }

    private Principal login(String name) {
        User user = machine.machine().view().auth().users().get(name);
        return new Principal(name, requireNonNull(user).credential());
    }

    private void grant(Access access, String key, String end) {
        done(new GrantPermission("some", new Permission(access, bytes(key), bytes(end))));
    }

    private void done(Operation operation) {
        assertThat(machine.apply(operation)).isInstanceOf(Reply.AuthReply.class);
    }

    private void assertDone(Principal principal, Operation operation) {
        assertThat(machine.apply(new OnBehalf(principal, operation))).isNotInstanceOf(Reply.Failure.class);
    }

    private void assertDenied(Principal principal, Operation operation) {
        assertThat(machine.fail(new OnBehalf(principal, operation))).isEqualTo(ErrorCode.PERMISSION_DENIED);
    }

    private static Put put(String key, boolean prevKv, long lease) {
        return new Put(bytes(key), bytes("v"), lease, prevKv, false, false);
    }

    private static Txn txn(TxnOperation... operations) {
        return new Txn(List.of(), List.of(operations), List.of());
    }

    @Test
    void withoutLoginNothingIsPermitted() {
        long revision = machine.machine().view().revision();
        assertThat(machine.fail(put("w", false, 0))).isEqualTo(ErrorCode.USER_NAME_EMPTY);
        assertThat(machine.fail(new OnBehalf(Principal.ANONYMOUS, new GrantLease(1, 60))))
                .isEqualTo(ErrorCode.USER_NAME_EMPTY);
        assertThat(machine.fail(new OnBehalf(Principal.INVALID, put("w", false, 0))))
                .isEqualTo(ErrorCode.INVALID_TOKEN);
        assertThat(machine.fail(new SwitchAuth(false))).isEqualTo(ErrorCode.USER_NAME_EMPTY);
        assertThat(machine.machine().view().revision()).isEqualTo(revision);
    }

    @Test
    void writesNeedThePermission() {
        assertDone(alice, put("w", false, 0));
        assertDenied(alice, put("a", false, 0));
        assertDenied(alice, put("wx", false, 0));
        assertDone(alice, DeleteRange.of(bytes("w")));
        assertDenied(alice, new DeleteRange(bytes("w"), bytes("x"), false));
        assertDenied(alice, new DeleteRange(bytes("w"), OPEN_END, false));
        assertDenied(alice, new Compact(1));
        assertDone(root, put("a", true, 0));
        assertDone(root, new Compact(1));
    }

    @Test
    void previousValuesNeedThePermissionToRead() {
        assertDenied(alice, put("w", true, 0));
        assertDenied(alice, new DeleteRange(bytes("w"), NONE, true));
        assertDenied(alice, txn(put("w", true, 0)));
    }

    @Test
    void transactionsNeedThePermissionsOfAllTheirParts() {
        assertDone(alice, txn(put("w", false, 0)));
        assertDenied(alice, txn(txn(txn(put("z", false, 0)))));
        assertDenied(alice, txn(put("w", false, 0), Range.of(bytes("z"))));
        assertDenied(alice, new Txn(List.of(), List.of(put("w", false, 0)), List.of(put("z", false, 0))));
        Compare secret = Compare.value(bytes("z"), Compare.Result.EQUAL, bytes("1"));
        assertDenied(alice, new Txn(List.of(secret), List.of(put("w", false, 0)), List.of()));
        assertDenied(alice, txn(new Txn(List.of(secret), List.of(), List.of())));
    }

    @Test
    void readsUseThePermissionsOfTheirView() {
        ReadView before = machine.machine().view().as(alice);
        assertThat(before.range(Range.of(bytes("a"), bytes("c")))).isInstanceOf(Reply.RangeReply.class);
        for (Range beyond : List.of(
                Range.of(bytes("a"), bytes("d")),
                Range.of(bytes("a"), OPEN_END),
                Range.of(bytes("w")),
                Range.of(bytes("c")))) {
            var keys = new Denial.OfKeys(KeyRange.of(beyond.key(), beyond.rangeEnd()));
            Reply denied = new Reply.Failure(
                    ErrorCode.PERMISSION_DENIED, before.revision(), new Denial("alice", Denial.Access.READ, keys));
            assertThat(before.range(beyond)).usingRecursiveComparison().isEqualTo(denied);
            assertThat(before.read(txn(beyond))).usingRecursiveComparison().isEqualTo(denied);
        }
        assertThatExceptionOfType(DeniedException.class).isThrownBy(() -> before.get(bytes("z")));
        assertThatExceptionOfType(DeniedException.class).isThrownBy(() -> before.cursor(NONE, null));
        assertDone(root, new RevokeRole("alice", "some"));
        assertThat(before.range(Range.of(bytes("a")))).isInstanceOf(Reply.RangeReply.class);
        assertThat(machine.machine().view().as(alice).range(Range.of(bytes("a"))))
                .isInstanceOf(Reply.Failure.class);
    }

    @Test
    void permissionForOneKeyDoesNotAllowRanges() {
        assertDone(root, new GrantPermission("some", new Permission(Access.READWRITE, bytes("k"), NONE)));
        ReadView view = machine.machine().view().as(alice);
        assertThat(view.range(Range.of(bytes("k")))).isInstanceOf(Reply.RangeReply.class);
        assertThat(view.range(Range.of(bytes("k"), OPEN_END))).isInstanceOf(Reply.Failure.class);
        assertThat(view.range(Range.of(bytes("k"), bytes("l")))).isInstanceOf(Reply.Failure.class);
    }

    @Test
    void adjacentPermissionsAreCombined() {
        assertDone(root, new GrantPermission("some", new Permission(Access.READ, bytes("c"), bytes("e"))));
        assertDone(root, new GrantPermission("some", new Permission(Access.READ, bytes("e"), OPEN_END)));
        ReadView view = machine.machine().view().as(alice);
        assertThat(view.range(Range.of(bytes("a"), OPEN_END))).isInstanceOf(Reply.RangeReply.class);
        assertThat(view.range(Range.of(OPEN_END, OPEN_END))).isInstanceOf(Reply.Failure.class);
    }

    @Test
    void leasesNeedThePermissionForTheirKeys() {
        assertDone(alice, new GrantLease(1, 60));
        assertDone(root, put("z", false, 1));
        assertDenied(alice, put("w", false, 1));
        assertDenied(alice, new RevokeLease(1));
        assertThat(machine.fail(new OnBehalf(alice, put("w", false, 99)))).isEqualTo(ErrorCode.LEASE_NOT_FOUND);
        assertDone(root, put("z", false, 0));
        assertDone(alice, new RevokeLease(1));
    }

    /** An application may attach many keys to one lease, one by one. All members check each of these commands. */
    @Test
    void theCheckOfALeaseDoesNotVisitEachKey() {
        int keys = 50_000;
        assertDone(root, new GrantPermission("some", new Permission(Access.WRITE, bytes("w"), bytes("x"))));
        assertDone(root, new GrantLease(1, 60));
        for (int i = 0; i < keys; i++) {
            assertDone(root, put("w" + i, false, 1));
        }
        Operation one = new OnBehalf(alice, put("w0", false, 1));
        assertThat(machine.apply(one)).isInstanceOf(Reply.PutReply.class);
        assertThat(Allocations.during(() -> machine.apply(one))).isLessThan(keys);
    }

    @Test
    void rejectsWriteInFlightAfterItsRoleIsDeleted() {
        Operation inFlight = new OnBehalf(alice, put("w", false, 0));
        assertDone(root, new DeleteRole("some"));
        assertThat(machine.fail(inFlight)).isEqualTo(ErrorCode.PERMISSION_DENIED);
    }

    @Test
    void changedPasswordOrDeletedUserInvalidatesLogin() {
        assertDone(root, new ChangePassword("alice", bytes("other")));
        assertThat(machine.fail(new OnBehalf(alice, put("w", false, 0)))).isEqualTo(ErrorCode.INVALID_TOKEN);
        Principal again = login("alice");
        assertDone(again, put("w", false, 0));
        assertDone(root, new DeleteUser("alice"));
        assertDone(root, new AddUser("alice", bytes("other")));
        assertDone(root, new GrantRole("alice", "some"));
        assertThat(machine.fail(new OnBehalf(again, put("w", false, 0)))).isEqualTo(ErrorCode.INVALID_TOKEN);
        assertDone(Principal.ofCertificate("alice"), put("w", false, 0));
        assertDenied(Principal.ofCertificate("unknown"), put("w", false, 0));
    }

    @Test
    void onlyAdministratorsManageUsers() {
        assertDenied(alice, new AddUser("x", NONE));
        assertDenied(alice, new GrantRole("alice", "root"));
        assertDenied(alice, new SwitchAuth(false));
        assertDenied(alice, new ChangePassword("alice", bytes("x")));
        assertThat(machine.fail(new OnBehalf(root, new DeleteUser("root"))))
                .isEqualTo(ErrorCode.INVALID_AUTH_MANAGEMENT);
        assertDone(root, new GrantRole("alice", "root"));
        assertDone(alice, new SwitchAuth(false));
        assertThat(machine.apply(put("z", false, 0))).isInstanceOf(Reply.PutReply.class);
    }

    @Test
    void usersArePartOfTheSavedState() {
        assertDone(Principal.NODE, new AddTokenKey(bytes("key")));
        machine.machine().saveMeta();
        StateMachine restored = new StateMachine(machine.store(), Limits.DEFAULT);
        assertThat(restored.stateHash()).isEqualTo(machine.machine().stateHash());
        AuthState auth = restored.view().auth();
        assertThat(auth.isEnabled()).isTrue();
        assertThat(auth.tokenKeys()).hasSize(1);
        assertThat(restored.view().as(alice).range(Range.of(bytes("a")))).isInstanceOf(Reply.RangeReply.class);
        assertThat(restored.view().as(alice).range(Range.of(bytes("z")))).isInstanceOf(Reply.Failure.class);
        assertDone(root, new RevokeRole("alice", "some"));
        assertThat(restored.stateHash()).isNotEqualTo(machine.machine().stateHash());
    }

    @Test
    void restoreIntoNewClusterDropsTokenKeys() {
        assertDone(Principal.NODE, new AddTokenKey(bytes("key")));
        AuthTable restored = new AuthTable();
        try (CapturedState captured = machine.machine().capture()) {
            AuthTableCodec.decode(StateRestorer.withoutSessions(captured.sessions()), restored);
        }
        assertThat(restored.state().users()).containsOnlyKeys("alice", "root");
        assertThat(restored.state().tokenKeys()).isEmpty();
    }

    @Test
    void rejectsUsersBelowFeatureLevel() {
        Machine old = new Machine();
        old.machine().featureLevel(FeatureLevel.AUTH.number() - 1);
        assertThat(old.fail(new AddUser("x", NONE))).isEqualTo(ErrorCode.AUTH_UNAVAILABLE);
    }
}
