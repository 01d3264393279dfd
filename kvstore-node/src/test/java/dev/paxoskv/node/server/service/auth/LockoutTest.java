package dev.paxoskv.node.server.service.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Operation.ChangePassword;
import dev.paxoskv.node.statemachine.command.Operation.DeleteUser;
import dev.paxoskv.node.statemachine.command.Operation.GrantRole;
import dev.paxoskv.node.statemachine.command.Operation.OnBehalf;
import dev.paxoskv.node.statemachine.command.Operation.RevokeRole;
import dev.paxoskv.node.statemachine.command.Operation.SwitchAuth;
import dev.paxoskv.node.statemachine.command.Principal;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LockoutTest {
    private static final Operation ENABLE = new SwitchAuth(true);
    private static final byte[] NO_PASSWORD = {};
    private static final byte[] CLEARED = {0};

    private final LocalKeyValueService store = new LocalKeyValueService();
    private final Authenticator authenticator = new Authenticator(store, 10, () -> 0, List.of());
    private final Lockout lockout = new Lockout(authenticator, false);
    private final byte[] password = new Passwords(10).hash("secret");

    @AfterEach
    void close() {
        authenticator.close();
    }

    @Test
    void enablingNeedsAnAdministratorWhoCanLogIn() {
        assertThat(locksOut(ENABLE))
                .as("the state machine names the missing user")
                .isFalse();
        addAdministrator("root", NO_PASSWORD);
        write(new AddUser("alice", password));
        assertThat(locksOut(ENABLE)).isTrue();
        assertThat(new Lockout(authenticator, true).follows(ENABLE, store.auth()))
                .isFalse();
        write(new GrantRole("alice", "root"));
        assertThat(locksOut(ENABLE)).isFalse();
    }

    @Test
    void anAdministratorOfAnIssuerCounts() {
        addAdministrator("root", NO_PASSWORD);
        try (TestIssuer issuer = new TestIssuer();
                Authenticator withIssuer = new Authenticator(store, 10, () -> 0, List.of(issuer.options()))) {
            assertThat(new Lockout(withIssuer, false).follows(ENABLE, store.auth()))
                    .isTrue();
            addAdministrator("oidc:alice", NO_PASSWORD);
            assertThat(new Lockout(withIssuer, false).follows(ENABLE, store.auth()))
                    .isFalse();
        }
    }

    @Test
    void theLastAdministratorWhoCanLogInStays() {
        addAdministrator("root", NO_PASSWORD);
        addAdministrator("alice", password);
        List<Operation> losses =
                List.of(new DeleteUser("alice"), new RevokeRole("alice", "root"), new ChangePassword("alice", CLEARED));
        assertThat(losses).noneMatch(this::locksOut);
        write(ENABLE);
        assertThat(losses).allMatch(this::locksOut);
        assertThat(List.of(new RevokeRole("alice", "other"), new ChangePassword("alice", password), ENABLE))
                .noneMatch(this::locksOut);
        addAdministrator("bob", password);
        assertThat(losses).noneMatch(this::locksOut);
    }

    private boolean locksOut(Operation change) {
        return Lockout.canFollow(change) && lockout.follows(change, store.auth());
    }

    private void addAdministrator(String name, byte[] hash) {
        write(new AddUser(name, hash));
        write(new GrantRole(name, "root"));
    }

    private void write(Operation change) {
        store.write(new OnBehalf(Principal.NODE, change)).join();
    }
}
