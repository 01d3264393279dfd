package dev.paxoskv.operator.users;

import dev.paxoskv.client.model.UserInfo;
import dev.paxoskv.operator.admin.NodeAddress;
import dev.paxoskv.operator.admin.NodeAdmin.Reply;
import dev.paxoskv.operator.admin.NodeUsers;
import dev.paxoskv.operator.admin.NodeUsers.UserChange;
import dev.paxoskv.operator.admin.NodeUsers.UserTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** One attempt to apply a plan. It goes on after a rejected change, as long as the member answers. */
final class UserUpdate {

    private final NodeUsers members;
    private final NodeAddress member;
    private final List<String> failures = new ArrayList<>();
    private boolean answers = true;

    private UserUpdate(NodeUsers members, NodeAddress member) {
        this.members = members;
        this.member = member;
    }

    /** Withdraws rights, replaces passwords, grants rights, and withdraws those that they replace. Returns what has failed. */
    static List<String> run(NodeUsers members, NodeAddress member, UserPlan plan, UserTable now) {
        UserUpdate update = new UserUpdate(members, member);
        List<UserChange> withdrawals = plan.withdrawals(now);
        Predicate<UserChange> exchanged = plan.exchanged(now);
        withdrawals.stream().filter(exchanged.negate()).forEach(update::send);
        plan.users().forEach((name, user) -> user.password().ifPresent(text -> update.keepPassword(name, text, now)));
        plan.grants(now).forEach(update::send);
        withdrawals.stream().filter(exchanged).forEach(update::send);
        return update.failures;
    }

    /** A new password ends all logins of the user, so only a wrong password is replaced. */
    private void keepPassword(String name, String password, UserTable now) {
        UserInfo held = now.users().get(name);
        if (!answers || held == null || !held.hasPassword()) {
            return;
        }
        Optional<Boolean> accepted = now.enabled() ? members.accepts(member, name, password) : Optional.of(false);
        if (accepted.isEmpty()) {
            fail("cannot check the password of the user " + name);
        } else if (!accepted.get()) {
            send(new UserChange.ChangePassword(name, password));
        }
    }

    private void send(UserChange change) {
        if (!answers) {
            return;
        }
        Reply reply = members.change(member, change);
        if (!reply.done()) {
            fail("cannot " + describe(change) + ": " + reply.text());
        }
    }

    private void fail(String text) {
        failures.add(text);
        answers = members.revision(member).isPresent();
    }

    /** Omits passwords. */
    private static String describe(UserChange change) {
        return switch (change) {
            case UserChange.AddRole(String role) -> "add the role " + role;
            case UserChange.DeleteRole(String role) -> "delete the role " + role;
            case UserChange.Grant grant -> "grant a permission to the role " + grant.role();
            case UserChange.Revoke revoke -> "revoke a permission of the role " + revoke.role();
            case UserChange.AddUser add -> "add the user " + add.user();
            case UserChange.DeleteUser(String user) -> "delete the user " + user;
            case UserChange.ChangePassword password -> "change the password of the user " + password.user();
            case UserChange.GrantRole(String user, String role) -> "grant the role " + role + " to the user " + user;
            case UserChange.RevokeRole(String user, String role) -> "revoke the role " + role + " of the user " + user;
            case UserChange.Enable _ -> "switch authentication";
        };
    }
}
