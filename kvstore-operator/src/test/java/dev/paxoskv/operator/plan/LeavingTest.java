package dev.paxoskv.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests interrupted removals. {@link SimOperator} checks that no removed member has clients. */
class LeavingTest {

    private final SimWorld world = new SimWorld(1);
    private final SimOperator operator = new SimOperator(world, new Planner());

    private Action next() {
        return new SimOperator(world, new Planner()).decide(0).action();
    }

    private void settle(int replicas) {
        world.replicas = replicas;
        operator.reconcileUntil(() -> next() instanceof Action.Idle);
    }

    private void runWithoutOperator() {
        for (int tick = 0; tick < 50; tick++) {
            world.tick();
        }
    }

    @BeforeEach
    void stopTheFifthMember() {
        settle(5);
        world.replicas = 3;
        operator.reconcileUntil(() -> next() instanceof Action.StopMember);
        operator.perform(new SimOperator(world, new Planner()).decide(0));
        assertThat(next()).hasFieldOrPropertyWithValue("why", Action.Why.SCALING_DOWN);
    }

    @Test
    void memberStaysIfTheChangeIsTakenBack() {
        settle(5);
        assertThat(Objects.requireNonNull(world.current()).removed).isEmpty();
    }

    @Test
    void memberServesAgainUntilAnotherOperatorStopsIt() {
        runWithoutOperator();
        assertThat(world.podViews(false)).hasSize(5).allMatch(PodView::ready);
        assertThat(next()).isInstanceOf(Action.StopMember.class);
        settle(3);
        assertThat(world.voters()).isEqualTo(3);
    }

    @Test
    void memberLeavesEvenIfStopsDoNotHelp() {
        runWithoutOperator();
        world.setbacks = new Setbacks(Map.of(), true);
        assertThat(next()).isInstanceOf(Action.Remove.class);
    }
}
