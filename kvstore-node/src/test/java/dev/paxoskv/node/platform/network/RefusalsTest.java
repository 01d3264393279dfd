package dev.paxoskv.node.platform.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RefusalsTest {
    private final List<String> lines = new ArrayList<>();
    private long now;
    private final Refusals refusals = new Refusals(() -> now, lines::add);

    private void refuse(String host, int port, String cause) {
        refusals.report(InetSocketAddress.createUnresolved(host, port), new InetSocketAddress(2379), cause);
    }

    @Test
    void aClientThatRetriesHidesNoOther() {
        for (int port = 1; port < 100; port++) {
            refuse("a", port, "expired");
        }
        refuse("b", 1, "two\nlines");
        assertThat(lines)
                .containsExactly(
                        "refused a connection from a to port 2379: expired",
                        "refused a connection from b to port 2379: two?lines");
    }

    @Test
    void limitsTheLinesOfAPeriod() {
        for (int host = 0; host < 100; host++) {
            refuse("h" + host, 1, "expired");
        }
        assertThat(lines).hasSize(Refusals.MOST_LINES + 1).last().asString().contains("not logged");
        now += Refusals.PERIOD.toNanos();
        refuse("h0", 1, "expired");
        assertThat(lines.getLast()).isEqualTo(lines.getFirst());
    }
}
