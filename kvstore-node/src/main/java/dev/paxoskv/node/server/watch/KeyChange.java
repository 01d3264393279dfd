package dev.paxoskv.node.server.watch;

import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.Version;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A change of one key. All its watchers share one object. */
public final class KeyChange {
    private static final int OBJECT_BYTES = 100;
    private static final AtomicIntegerFieldUpdater<KeyChange> HOLDERS =
            AtomicIntegerFieldUpdater.newUpdater(KeyChange.class, "holders");

    private final byte[] key;
    private final Version version;
    private @Nullable KeyValue previous;
    private boolean previousRead;

    /** The watchers that have collected the change and not skipped it. */
    private int collectors;

    @SuppressWarnings("unused") // HOLDERS reads and writes it
    private volatile int holders;

    private volatile @Nullable Object message;
    private volatile @Nullable Object messageWithPrevious;

    KeyChange(byte[] key, Version version) {
        this.key = key;
        this.version = version;
    }

    /** The key. Shared: do not modify it. */
    public byte[] key() {
        return key;
    }

    /** The new version, or a tombstone. */
    public Version version() {
        return version;
    }

    /** The previous version, if a watcher wants it, it exists, and it is not compacted. */
    public @Nullable KeyValue previous() {
        return previous;
    }

    /** Reads the previous version if a watcher wants it. Called before the change is passed on. */
    void readPrevious(WatchRequest request, ReadView view) {
        boolean created = version.version() == 1;
        if (request.previous() && !previousRead && !created) {
            previousRead = true;
            previous = view.before(key, version.modRevision());
        }
    }

    int bytes() {
        KeyValue before = previous;
        return OBJECT_BYTES + key.length + version.value().length + (before == null ? 0 : before.value().length);
    }

    /** The size in memory, if a watcher has collected the change. */
    int collectedBytes() {
        return collectors == 0 ? 0 : bytes();
    }

    void collected() {
        collectors++;
    }

    void skipped() {
        collectors--;
    }

    /** Another outbox has the change. Returns whether it is the first one. */
    boolean hold() {
        return HOLDERS.getAndIncrement(this) == 0;
    }

    /** An outbox does not have the change any more. Returns whether it was the last one. */
    boolean release() {
        int left = HOLDERS.decrementAndGet(this);
        assert left >= 0 : "an event is released twice";
        return left == 0;
    }

    /**
     * Returns the change as a message to clients, which is created once for all watchers.
     *
     * @param withPrevious whether the message contains the previous version
     * @param type the class of the message; the same for all callers
     */
    public <T> T message(boolean withPrevious, Class<T> type, Function<KeyChange, T> encoder) {
        Object made = withPrevious ? messageWithPrevious : message;
        if (made == null) {
            made = encoder.apply(this);
            if (withPrevious) {
                messageWithPrevious = made;
            } else {
                message = made;
            }
        }
        return type.cast(made);
    }
}
