package dev.paxoskv.node.data.storage.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.statemachine.ContentScan;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The hash that members compare depends on nothing but the content of the revision. */
class ContentScanTest {
    private final SplittableRandom dice = new SplittableRandom(1);
    private final StateMachine model = new StateMachine(new MemoryStateStore(), Limits.DEFAULT);
    private final HeapStateFile file = new HeapStateFile();
    private long now;
    private VersionStore store = open();
    private StateMachine machine = new StateMachine(store, Limits.DEFAULT);

    /** Another value would let the members of a rolling upgrade outvote each other. */
    @Test
    void theHashIsTheSameInEveryVersion() {
        apply(new Operation.OpenSession(1, 1));
        apply(Operation.Put.of(new byte[] {1}, new byte[] {2}));
        apply(Operation.Put.of(new byte[] {1}, new byte[] {1, 2, 3, 4, 5, 6, 7, 8, 9}));
        apply(Operation.Put.of(new byte[] {3}, new byte[0]));
        ContentScan scan = new ContentScan(4);
        assertThat(scan.advance(machine.view(), Long.MAX_VALUE)).isTrue();
        assertThat(scan.value()).isEqualTo(0x37a57bb44a206f0dL);
    }

    @Test
    void writesCompactionsAndRestartsBetweenTheStepsChangeNothing() {
        apply(new Operation.OpenSession(1, 1));
        for (int round = 0; round < 200; round++) {
            long revision = model.revision();
            long expected = model.view().hash(revision);
            ContentScan scan = new ContentScan(revision);
            do {
                dice.ints(dice.nextInt(8), 0, 20).forEach(action -> disturb(action, revision));
            } while (!scan.advance(machine.view(), dice.nextInt(4000)));
            assertThat(scan.value()).as("revision %d", revision).isEqualTo(expected);
        }
        assertThat(machine.view().compactRevision()).isGreaterThan(1000);
    }

    private void disturb(int action, long scanned) {
        // some keys are the direct successors of others
        byte[] key = new byte[dice.nextInt(1, 4)];
        key[0] = (byte) dice.nextInt(-5, 5);
        switch (action) {
            case 0 -> {
                machine.saveMeta();
                store.save();
                store = open();
                machine = new StateMachine(store, Limits.DEFAULT);
            }
            case 1, 2 -> apply(new Operation.Compact(Math.max(1, scanned - dice.nextInt(2))));
            case 3, 4, 5 -> {
                store.save();
                now += OpenViews.LIFE_NANOS;
                machine.compactStep(dice.nextInt(1, 100));
            }
            case 6, 7, 8, 9 -> apply(Operation.DeleteRange.of(key));
            default -> apply(Operation.Put.of(key, new byte[dice.nextInt(100)]));
        }
    }

    private VersionStore open() {
        return new VersionStore(file, file.heads(), 1 << 16, new BlockSizes(300, 6, 2), () -> now);
    }

    private void apply(Operation operation) {
        long slot = model.appliedSlot();
        for (StateMachine each : List.of(model, machine)) {
            each.apply(1, slot, slot, operation);
            each.finishSlot(slot + 1);
        }
    }
}
