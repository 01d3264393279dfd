package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.wire.AdminWire.ClassRule;
import dev.paxoskv.client.model.Bytes;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class ClassesScenarioTest {

    private final OperatorHarness<SimulatedNodes> world = OperatorHarness.simulated();

    @AfterEach
    void stop() {
        world.close();
    }

    @Test
    void appliesTheListedClassesWithoutARestart() {
        Map<String, ClassRule> classes = world.nodes.classes;
        classes.put("manual", new ClassRule("manual", List.of("u"), List.of(), List.of(), 1, 0, 0));
        world.apply(OperatorHarness.THREE);
        world.until("the cluster", () -> world.isStable(3));
        List<String> pods = world.podUids();

        patch("[{'name':'a','users':['']},{'name':'b','users':['v']}]");
        world.until(
                "the rejection",
                () -> world.has("ClassesApplied", "False", "ClassesNotApplied")
                        && world.has("Ready", "False", "SpecNotApplied"));
        assertThat(world.condition("ClassesApplied").orElseThrow().getMessage()).contains("class a", "no name");
        assertThat(classes).containsOnlyKeys("manual", "b");

        patch("[{'name':'a','users':['u'],'maxBytesPerSecond':'8589934592Gi'}]");
        world.until(
                "the rejection of the limit",
                () -> world.condition("ClassesApplied")
                        .orElseThrow()
                        .getMessage()
                        .contains("8589934592Gi is too large"));

        patch("[{'name':'a','roles':['r'],'prefixes':['p/'],'maxRequestsPerSecond':5,'maxBytesPerSecond':'1.5Ki'}]");
        world.until("the class", () -> world.has("ClassesApplied", "True", "ClassesInForce") && world.isStable(3));
        assertThat(classes.values())
                .containsExactly(new ClassRule("a", List.of(), List.of("r"), List.of(Bytes.of("p/")), 10, 5, 1536));

        patch("null");
        world.until("no condition", () -> world.condition("ClassesApplied").isEmpty());
        assertThat(classes).containsOnlyKeys("a");

        patch("[]");
        world.until("no classes", classes::isEmpty);
        assertThat(world.podUids()).isEqualTo(pods);
    }

    private void patch(String classes) {
        world.patch(("{'spec':{'classes':" + classes + "}}").replace('\'', '"'));
    }
}
