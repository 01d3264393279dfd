package dev.paxoskv.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.Effect;
import dev.paxoskv.node.paxos.Input;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.session.SessionEffect;
import dev.paxoskv.node.paxos.session.SessionInput;
import dev.paxoskv.node.simulation.faults.Tamper;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * Runs seeds in which watchers come and go, so that leaders hold messages. {@code simulation.batched.from} and
 * {@code simulation.batched.seeds} select them.
 */
class BatchedSimulationTest {
    private long acceptsOfChosenSlots;

    @Test
    void everySeedHoldsWhileLeadersHoldMessages() {
        Seeds.of("simulation.batched", Tier.size(20, 100), 100).forEach(seed -> {
            Tamper.Factory watchers = (_, self) -> new Watchers(new SplittableRandom(seed ^ self.value()));
            assertThat(Simulation.run(seed, watchers).violation())
                    .as("seed %d", seed)
                    .isNull();
            if (seed % 4 == 0) {
                assertThat(PeacefulRun.run(seed, watchers).violation())
                        .as("seed %d without faults", seed)
                        .isNull();
            }
        });
        System.out.println(acceptsOfChosenSlots + " Accepts left after their slot was chosen");
        assertThat(acceptsOfChosenSlots).isPositive();
    }

    private final class Watchers implements Tamper {
        private final SplittableRandom dice;
        private long ticks;
        private long chosen;

        Watchers(SplittableRandom dice) {
            this.dice = dice;
        }

        @Override
        public List<SessionEffect<Reply>> step(
                SessionInput<Reply> input, Function<SessionInput<Reply>, List<SessionEffect<Reply>>> core) {
            List<SessionEffect<Reply>> effects = new ArrayList<>();
            if (input instanceof SessionInput.Tick && ticks++ % 37 == 0) {
                effects.addAll(core.apply(new SessionInput.Protocol<>(new Input.Patient(dice.nextInt(8) > 0))));
            }
            effects.addAll(core.apply(input));
            for (SessionEffect<Reply> effect : effects) {
                if (effect instanceof SessionEffect.Protocol<Reply>(Effect.Chosen entry)) {
                    chosen = entry.slot();
                } else if (effect instanceof SessionEffect.Protocol<Reply>(Effect.Send send)
                        && send.envelope().message() instanceof Message.Accept accept
                        && accept.slot() <= chosen) {
                    acceptsOfChosenSlots++;
                }
            }
            return effects;
        }
    }
}
