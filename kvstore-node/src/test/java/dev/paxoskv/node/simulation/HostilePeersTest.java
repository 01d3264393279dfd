package dev.paxoskv.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the {@link Seeds} {@code simulation.hostile} of {@link HostileRun}. */
@Tag("ci")
class HostilePeersTest {

    @Test
    void noMessageAndNoRequestTripsAnAssertion() {
        Map<String, Integer> events = new TreeMap<>();
        long[] seeds = Seeds.of("simulation.hostile", Tier.size(50, 300), 300).toArray();
        for (long seed : seeds) {
            try {
                new HostileRun(seed, events).run();
            } catch (AssertionError | RuntimeException thrown) {
                throw new AssertionError("seed " + seed + ": " + thrown, thrown);
            }
        }
        System.out.println(seeds.length + " seeds with hostile peers: " + events);
        if (seeds.length > 1) {
            assertThat(events).containsKeys("CANDIDATE", "LEADER", "configurations", "malformed", "reads", "writes");
        }
    }
}
