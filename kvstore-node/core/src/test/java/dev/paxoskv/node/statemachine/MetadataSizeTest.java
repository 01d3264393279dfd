package dev.paxoskv.node.statemachine;

import static dev.paxoskv.node.statemachine.Machine.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.command.RequestClass;
import java.util.List;
import org.junit.jupiter.api.Test;

class MetadataSizeTest {
    private final Machine machine = new Machine();

    private MetadataSize size() {
        return machine.machine().view().metadataSize();
    }

    @Test
    void foreseesTheGrowthByEachCommandAndFallsWithRemovals() {
        machine.machine().featureLevel(FeatureLevel.CLASSES.number());
        List<Operation> additions = List.of(
                new Operation.AddUser("app", bytes("hash")),
                new Operation.AddRole("reader"),
                new Operation.GrantRole("app", "reader"),
                new Operation.GrantPermission("reader", Permission.ofAllKeys(Permission.Access.READ)),
                new Operation.SetQuota(bytes("app/"), 1, 0),
                new Operation.SetClass(
                        new RequestClass("batch", List.of("app"), List.of("reader"), List.of(bytes("a")), 1, 0, 0)));
        for (Operation addition : additions) {
            long expected = size().bytes() + size().growthBy(addition);
            assertThat(size().growthBy(addition)).isPositive();
            machine.apply(addition);
            assertThat(size().bytes()).as("%s", addition).isEqualTo(expected);
            assertThat(size().growthBy(addition)).isZero();
        }

        machine.apply(new Operation.DeleteRole("reader"));
        machine.apply(new Operation.DeleteUser("app"));
        machine.apply(new Operation.RemoveQuota(bytes("app/")));
        machine.apply(new Operation.RemoveClass("batch"));
        assertThat(size().bytes()).isZero();
    }
}
