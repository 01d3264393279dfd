package dev.paxoskv.node.platform.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLException;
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
    void aClientThatGivesUpAHandshakeWasNotRefused() {
        SSLException canceled = new SSLException("Unexpected plaintext alert received: Alert: user_canceled");
        SSLException closed = new SSLException("failure when writing TLS control frames", new ClosedChannelException());
        SSLException rejected = new SSLException("Received fatal alert: certificate_unknown");

        assertThat(Refusals.causeOfHandshake(canceled)).isEmpty();
        assertThat(Refusals.causeOfHandshake(closed)).isEmpty();
        assertThat(Refusals.causeOfHandshake(rejected))
                .contains("the TLS handshake failed: Received fatal alert: certificate_unknown");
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
