package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.admin.NodeAddress;
import dev.paxoskv.operator.observe.MemberPulse;
import dev.paxoskv.operator.observe.Observer;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class MemberPulseTest {

    @Test
    void startsAReconciliationOnlyForTheClusterWithASilentMember() {
        MemberPulse pulse =
                new MemberPulse(new Observer(new SimulatedNodes(), Clock.systemUTC()), Duration.ofMillis(1));
        CompletableFuture<String> first = new CompletableFuture<>();
        pulse.setEventHandler(
                event -> first.complete(event.getRelatedCustomResourceID().getName()));
        pulse.start();
        try {
            pulse.watch(new ResourceID("quiet"), List.of(), Duration.ofHours(1));
            pulse.watch(new ResourceID("hit"), List.of(new NodeAddress("dead", null)), Duration.ofHours(1));
            assertThat(first).succeedsWithin(Duration.ofMinutes(5)).isEqualTo("hit");
        } finally {
            pulse.stop();
        }
    }
}
