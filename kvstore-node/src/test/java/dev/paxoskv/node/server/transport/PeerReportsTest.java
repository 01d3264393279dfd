package dev.paxoskv.node.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.peers.PeerReports;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Questions to other members. */
@Timeout(300)
class PeerReportsTest {
    private static final byte[] QUESTION = {1, 2};

    /** Repeats the question after a timeout, because the machine may be busy. */
    private static PeerReports.Answer ask(TestNode from, String address, MemberId to) {
        while (true) {
            PeerReports.Answer answer = ReportCall.send(
                            from.channels.open(address), Handshakes.hello(from.self, from.address(), to), QUESTION)
                    .join();
            if (!(answer instanceof PeerReports.Unreachable(String reason) && reason.startsWith("no answer"))) {
                return answer;
            }
        }
    }

    @Test
    void aCallerOfAnotherClusterGetsNoReport() throws Exception {
        try (TestNode stranger = new TestNode(new ClusterId(0xbad), 1, PeerTransportTest.OPTIONS);
                TestNode member = new TestNode(2, PeerTransportTest.OPTIONS)) {
            member.endpoint.serveReports(CompletableFuture::completedFuture);
            member.start();
            assertThat(ask(stranger, member.address(), member.self.member()))
                    .isInstanceOf(PeerReports.Unreachable.class);
        }
    }
}
