package dev.paxoskv.node.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.MemberId;
import org.junit.jupiter.api.Test;

class RoundTripsTest {
    private static final Tuning TUNING = Tuning.defaults();
    private static final MemberId DEAD = new MemberId(2);
    private static final MemberId SLOW = new MemberId(3);

    @Test
    void deadPeerGetsNoExtraTimeForItsLastSlowResponse() {
        Outbox outbox = new Outbox(new ClusterId(5), new MemberId(1), Envelope.PROTOCOL_VERSION, 0);
        outbox.roundTrips().answered(DEAD, 0, 50);
        outbox.roundTrips().answered(SLOW, 0, 50);

        new Election(TUNING, outbox, new BallotHistory(TUNING), () -> null).onConnectionRefused(DEAD);

        assertThat(outbox.roundTrips().slack(TUNING, DEAD)).isZero();
        assertThat(outbox.roundTrips().slack(TUNING, SLOW)).isGreaterThan(50);
    }
}
