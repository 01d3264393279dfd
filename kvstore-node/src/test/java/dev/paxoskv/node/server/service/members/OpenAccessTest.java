package dev.paxoskv.node.server.service.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.api.LocalClusterAdmin;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.statemachine.command.Operation;
import org.junit.jupiter.api.Test;

/** Tests when a node reports that it serves other machines without authentication. */
class OpenAccessTest {
    private final LocalKeyValueService store = new LocalKeyValueService();
    private final LocalClusterAdmin admin = new LocalClusterAdmin(store);
    private final Membership membership = new Membership(admin, admin);

    @Test
    void anExposedNodeIsOpenUntilAuthenticationIsEnabled() {
        assertThat(membership.isOpenToAnyone(store.auth())).isFalse();
        admin.expose();
        assertThat(membership.isOpenToAnyone(store.auth())).isTrue();

        store.write(new Operation.AddUser("root", new byte[0])).join();
        store.write(new Operation.GrantRole("root", "root")).join();
        store.write(new Operation.SwitchAuth(true)).join();

        assertThat(membership.isOpenToAnyone(store.auth())).isFalse();
    }
}
