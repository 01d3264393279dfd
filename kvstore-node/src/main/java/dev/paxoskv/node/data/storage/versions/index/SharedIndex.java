package dev.paxoskv.node.data.storage.versions.index;

import dev.paxoskv.node.packed.PackedView;
import dev.paxoskv.node.packed.Snapshot;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The state of the index that the applier has shared last. Any thread may read it, and never waits for the applier. */
final class SharedIndex extends IndexReader {
    private volatile @Nullable State latest;

    record State(Snapshot map, CountHistory.Position counts) {}

    /** Replaces the state; null makes all later reads fail. Applier only. */
    void set(@Nullable State next) {
        State before = latest;
        latest = next;
        if (before != null) {
            before.map.close();
        }
    }

    @Override
    <T> T read(BiFunction<PackedView, CountHistory.Position, T> step) {
        for (State state = latest; state != null; state = latest) {
            if (state.map.retain()) {
                try (Snapshot map = state.map) {
                    return step.apply(map, state.counts);
                }
            }
        }
        throw new DamagedStateException("the state is being replaced by a snapshot");
    }
}
