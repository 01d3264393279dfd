package dev.paxoskv.node.cli.insight;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.internal.wire.StatusReport;
import dev.paxoskv.client.internal.wire.UsageWire;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.node.cli.client.OutputJson;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The screen of {@code paxoskv top}. */
class TopViewTest {
    @Test
    void aSmallTerminalShowsTheTopOfEachTable() {
        ObjectNode report = JsonNodeFactory.instance.objectNode();
        for (String list : List.of("prefixes", "keys", "clients", "slow_requests", "watchers")) {
            for (int i = 0; i < 5; i++) {
                report.withArray("/usage/" + list)
                        .addObject()
                        .put("key", list + i)
                        .put("reads", 5 - i)
                        .put("read_bytes", i);
            }
        }

        List<String> lines = view((ObjectNode) report.get("usage")).fitting(23);

        assertThat(lines).hasSizeLessThanOrEqualTo(23);
        assertThat(String.join("\n", lines))
                .contains("keys4", "SLOW REQUEST", "watchers0", "--once")
                .doesNotContain("keys0");
    }

    @Test
    void sizesThatTakeLongAreReadLessOften() {
        assertThat(TopCommand.pauseAfterSizes(1_000_000)).isEqualTo(10_000_000_000L);
        assertThat(TopCommand.pauseAfterSizes(2_000_000_000)).isEqualTo(100_000_000_000L);
    }

    private static TopView view(ObjectNode usage) {
        StatusReport status = Wire.read(OutputJson.object(), StatusReport.class);
        UsageWire.Load load = Wire.read(usage, UsageWire.Load.class);
        UsageWire.Sizes sizes = Wire.read(OutputJson.object(), UsageWire.Sizes.class);
        return new TopView(status, load, sizes, TopCommand.Order.BYTES, 5);
    }
}
