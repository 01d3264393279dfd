package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

/** With OwnerReferencesPermissionEnforcement, only those who may delete an object may change its owners. */
class AdoptionPermissionsTest {

    @Test
    void operatorMayAdoptEachKindThatItCreates() {
        Set<String> role = Permissions.ofClustersRole();
        Set<String> withoutOwner = Set.of("create /events", "create /pods/eviction");

        assertThat(role)
                .filteredOn(permission -> permission.startsWith("create ") && !withoutOwner.contains(permission))
                .contains("create /secrets")
                .allSatisfy(permission -> assertThat(role).contains(permission.replace("create ", "delete ")));
    }
}
