package dev.paxoskv.node.undo;

import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The first keys of a range that may differ in a comparison, each with its changes from the segments. It reads one segment at
 * a time, so its memory does not depend on their number.
 */
final class KeyWindow {
    private static final int MOST_KEY_BYTES = 2 << 20;

    private final Comparison plan;
    private final int width;
    private final TreeMap<byte[], Trail> trails = new TreeMap<>(Keys.ORDER);
    private byte @Nullable [] end;
    private boolean isCut;
    private long keyBytes;

    /** The key of the last change from a segment, and its trail if it is wanted. */
    private byte[] scanned = {};

    private @Nullable Trail scannedTrail;

    /** @param width the most keys in the window */
    KeyWindow(Comparison plan, int width) {
        this.plan = plan;
        this.width = width;
        end = plan.keys().to();
    }

    /** Returns the window with all keys at the start of a comparison. */
    static KeyWindow read(Comparison plan, History history, int width) {
        KeyWindow window = new KeyWindow(plan, width);
        byte[] key = history.view().firstStoredKey(plan.start(), window.end);
        while (key != null) {
            window.add(key);
            byte[] next = Keys.successor(key);
            key = Keys.isBefore(next, window.end) ? history.view().firstStoredKey(next, window.end) : null;
        }
        window.addRecorded(history, _ -> true);
        return window;
    }

    /** Adds a key of the range. If that is one too many, the window ends before its last key. */
    void add(byte[] key) {
        if (Keys.isBefore(key, end) && trails.putIfAbsent(key, new Trail()) == null) {
            keyBytes += key.length;
        }
        while (trails.size() > width || keyBytes > MOST_KEY_BYTES) {
            byte[] last = trails.pollLastEntry().getKey();
            keyBytes -= last.length;
            end = last;
            isCut = true;
        }
    }

    /** Adds the changes of the wanted keys that the segments have after the older state. */
    void addRecorded(History history, Predicate<byte[]> isWanted) {
        for (Segment segment : history.segments(plan.older(), history.boundary())) {
            scanned = new byte[0];
            segment.scan(new KeyRange(plan.start(), end), change -> take(change, isWanted));
        }
    }

    private boolean take(Change change, Predicate<byte[]> isWanted) {
        if (!Arrays.equals(change.key(), scanned)) {
            scanned = change.key();
            if (isWanted.test(scanned)) {
                add(scanned);
            }
            scannedTrail = trails.get(scanned);
        }
        if (scannedTrail != null) {
            scannedTrail.add(change, plan);
        }
        return scannedTrail != null || Keys.isBefore(scanned, end);
    }

    SortedMap<byte[], Trail> trails() {
        return trails;
    }

    /** The first key after the window; null if the range has none. */
    byte @Nullable [] next() {
        return isCut ? end : null;
    }
}
