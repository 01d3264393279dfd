package dev.paxoskv.node.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.replica.peers.TokenUses;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
@Tag("ci")
class TokenUsesTest {

    @Test
    void membersReportTheirTokensAgainAndAgain() throws InterruptedException {
        AtomicLong reports = new AtomicLong();
        BlockingQueue<Long> heard = new LinkedBlockingQueue<>();
        try (TestNode a = new TestNode(1, PeerTransportTest.OPTIONS);
                TestNode b = new TestNode(2, PeerTransportTest.OPTIONS)) {
            a.endpoint.shareTokenUses(new TokenUses(() -> List.of(reports.incrementAndGet()), _ -> {}));
            b.endpoint.shareTokenUses(new TokenUses(List::of, heard::addAll));
            PeerTransportTest.connect(a, b);
            assertThat(heard.take()).isLessThan(heard.take());
        }
    }
}
