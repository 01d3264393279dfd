package dev.paxoskv.node.server.insight;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.statemachine.RequestClasses;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.RequestClass;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The report of who waits. */
class FlowsTest {
    private static FlowLoad flow(String name, String user, String work, long count) {
        return new FlowLoad(name, user, "", work, count, 2 * count, 3 * count, 4 * count);
    }

    @Test
    void addsUpTheFlowsOfTheMembers() throws IOException {
        Usage idle = new ObjectMapper().readValue("""
            {"total":{},"groups":[],"keys":[],"clients":[],"slow":[],"watchers":[],"flows":[]}""", Usage.class);
        Usage first = idle.withFlows(List.of(flow("a", "", "writes", 2), flow("", "a", "writes", 3)), 5);
        Usage second = idle.withFlows(List.of(flow("a", "", "writes", 2), flow("a", "", "reads", 1)), 5);

        assertThat(Usage.merge(List.of(idle, first, second), 2).flows())
                .containsExactly(flow("a", "", "writes", 4), flow("", "a", "writes", 3));
    }

    @Test
    void aUserSeesOnlyItselfAndItsClasses() {
        StateMachine machine = new StateMachine(new MemoryStateStore(), Limits.DEFAULT);
        machine.featureLevel(FeatureLevel.AUTH.number());
        machine.apply(1, 0, 0, new Operation.OpenSession(1, 1));
        machine.apply(1, 0, 0, new Operation.AddUser("alice", new byte[0]));
        machine.apply(1, 1, 0, new Operation.AddRole("dev"));
        machine.apply(1, 2, 0, new Operation.GrantRole("alice", "dev"));
        machine.finishSlot(1);
        RequestClasses classes = new RequestClasses(List.of(
                new RequestClass("named", List.of("alice"), List.of(), List.of(), 1, 0, 0),
                new RequestClass("team", List.of(), List.of("dev"), List.of(), 1, 0, 0),
                new RequestClass("alice", List.of("bob"), List.of(), List.of(), 1, 0, 0)));
        List<FlowLoad> all = List.of(
                flow("named", "", "reads", 1),
                flow("team", "", "reads", 1),
                flow("", "alice", "reads", 1),
                flow("alice", "", "reads", 1),
                flow("", "bob", "reads", 1),
                flow("", "", "reads", 1));

        assertThat(Flows.seenBy(Objects.requireNonNull(machine.view().auth().user("alice")), classes, all))
                .isEqualTo(all.subList(0, 3));
    }
}
