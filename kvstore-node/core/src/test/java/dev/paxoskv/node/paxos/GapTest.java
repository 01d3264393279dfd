package dev.paxoskv.node.paxos;

import static dev.paxoskv.node.paxos.DrivenNode.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Entry;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A follower lacks slot 1, and collects a limited number of slots and bytes above it. */
class GapTest {
    private static final Tuning TUNING = Tuning.defaults();
    private static final Entry SMALL = batch(1);

    private final DrivenNode node = new DrivenNode(Recovered.nothing());

    @Test
    void acceptsFourWindowsOfSlots() {
        long last = 4L * TUNING.windowSlots();

        assertThat(accepts(last, Entry.NoOp.NO_OP)).isTrue();
        assertThat(accepts(last + 1, Entry.NoOp.NO_OP)).isFalse();
    }

    @Test
    void acceptsOnlyTheNextSlotAndNoOpsAfterFourWindowsOfBytes() {
        Entry window = batch(TUNING.windowBytes());
        for (long slot = 10; slot < 14; slot++) {
            assertThat(accepts(slot, window)).isTrue();
        }

        assertThat(accepts(2, SMALL)).isFalse();
        assertThat(accepts(2, Entry.NoOp.NO_OP)).isTrue();
        assertThat(accepts(1, SMALL)).isTrue();
    }

    private boolean accepts(long slot, Entry entry) {
        List<Effect> effects = node.receive(SECOND, new Message.Accept(new Ballot(1, SECOND), slot, entry, 0));
        node.sync();
        return effects.stream().anyMatch(Effect.Persist.class::isInstance);
    }

    private static Entry batch(int bytes) {
        return Entry.Batch.of(List.of(new Command(1, 1, 1, new byte[bytes])));
    }
}
