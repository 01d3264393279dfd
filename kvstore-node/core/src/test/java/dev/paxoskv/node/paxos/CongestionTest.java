package dev.paxoskv.node.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.simulation.ScriptedCluster;
import dev.paxoskv.node.simulation.faults.Tamper;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests in the simulator that members retransmit what is lost, and not what only waits in a queue. */
class CongestionTest {

    private static final Tuning TUNING = Tuning.defaults();
    private static final int NODES = 3;

    private final ScriptedCluster cluster = new ScriptedCluster(NODES, 256, TUNING, 1, Tamper.Factory.NONE);
    private final List<String> open = new ArrayList<>();
    private final int[] credit = new int[NODES * NODES];
    private int writes;
    private int sentCommands;
    private int follower;

    @BeforeEach
    void elect() {
        cluster.run(100);
        cluster.mark();
        follower = (cluster.leader() + 1) % NODES;
    }

    @AfterEach
    void checkHistory() {
        cluster.finish();
    }

    /** A write crosses three links: to the leader, and from there to both followers. */
    @Test
    void fullLinksCarryEachWriteOnce() {
        int ticks = 600;
        cluster.hold(envelope -> {
            sentCommands += commands(envelope.message());
            return true;
        });
        for (int tick = 0; tick < ticks; tick++) {
            open.removeIf(cluster::isAnswered);
            while (open.size() < Math.min(tick / 4, 60)) {
                write(follower);
            }
            deliverOneCommandOnEachLink();
            cluster.run(1);
        }

        assertThat(writes - open.size()).isGreaterThan(ticks * 9 / 10);
        assertThat(sentCommands).isLessThanOrEqualTo(3 * writes);
        assertThat(cluster.leaderships()).isZero();
    }

    @Test
    void lostAcceptsAreRetransmittedAfterOneTimeout() {
        writeAndLose(cluster.leader(), Message.Accept.class);

        cluster.run(TUNING.resendTicks() + 1);

        assertThat(open).allMatch(cluster::isAnswered);
    }

    @Test
    void lostForwardsAreRetransmittedAfterOneTimeout() {
        writeAndLose(follower, Message.Forward.class);

        cluster.run(2L * TUNING.resendTicks() + 2);

        assertThat(open).allMatch(cluster::isAnswered);
        assertThat(cluster.copies()).isZero();
    }

    @Test
    void ofManyLateForwardsOnlyOneIsRetransmitted() {
        writeAndHold(follower, Message.Forward.class);

        cluster.run(2L * TUNING.resendTicks() + 2);

        cluster.deliver(envelope -> {
            sentCommands += commands(envelope.message());
            return true;
        });
        assertThat(sentCommands).isEqualTo(writes + 1);
    }

    private void writeAndLose(int node, Class<? extends Message> kind) {
        writeAndHold(node, kind);
        cluster.holdNothing();
        assertThat(cluster.drop(_ -> true)).isPositive();
    }

    private void writeAndHold(int node, Class<? extends Message> kind) {
        cluster.hold(envelope -> kind.isInstance(envelope.message()));
        for (int i = 0; i < 10; i++) {
            write(node);
        }
        cluster.run(1);
    }

    private void write(int node) {
        String name = "w" + writes++;
        open.add(name);
        cluster.put(name, node, name, name);
    }

    /** Messages keep their order, and those without commands take no time. */
    private void deliverOneCommandOnEachLink() {
        for (int link = 0; link < credit.length; link++) {
            credit[link] = Math.min(1, credit[link] + 1);
        }
        cluster.deliver(this::passes);
    }

    private boolean passes(Envelope envelope) {
        int link = NODES * cluster.from(envelope) + cluster.to(envelope);
        if (credit[link] <= 0) {
            return false;
        }
        credit[link] -= commands(envelope.message());
        return true;
    }

    private static int commands(Message message) {
        return switch (message) {
            case Message.Forward forward -> forward.commands().size();
            case Message.Accept accept -> commands(accept.entry());
            case Message.ChosenPage page ->
                page.entries().stream().mapToInt(each -> commands(each.entry())).sum();
            case Message _ -> 0;
        };
    }

    private static int commands(Entry entry) {
        return entry instanceof Entry.Batch batch ? batch.commands().size() : 0;
    }
}
