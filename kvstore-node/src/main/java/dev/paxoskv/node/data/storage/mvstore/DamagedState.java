package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.StorageListener;
import org.jspecify.annotations.Nullable;

/** Remembers damage of the current state until another state has replaced it. Thread-safe. */
final class DamagedState {
    private final StorageListener listener;
    private long generation;
    private volatile @Nullable String what;

    DamagedState(long generation, StorageListener listener) {
        this.generation = generation;
        this.listener = listener;
    }

    /** Records damage in a generation. Only the first damage of the current generation counts. */
    synchronized void found(long in, String damage) {
        if (in == generation && what == null) {
            what = damage;
            listener.stateDamaged(damage);
        }
    }

    /** Sets the current generation. */
    synchronized void replacedBy(long next) {
        generation = next;
        if (what != null) {
            what = null;
            listener.stateRepaired();
        }
    }

    /** Sets the current generation, which is damaged. */
    synchronized void replacedByDamaged(long next, String damage) {
        generation = next;
        what = damage;
        listener.stateDamaged(damage);
    }

    /** The damaged part, or null. */
    @Nullable String what() {
        return what;
    }
}
