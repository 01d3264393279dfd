package dev.paxoskv.node.packed;

import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps byte strings in large arrays, up to a limit. The caller remembers the <em>place</em> of each, and a <em>stamp</em> that no
 * other content has. One thread at a time changes the cache; any thread may read without a lock.
 *
 * <p>A slot starts with its stamp, which the writer erases before it reuses the slot. A reader checks the stamp before and after
 * it copies, so it gets the whole content or none. Content never lies where a stamp is expected, because the slots of an array
 * keep their size.
 *
 * <p>A full cache visits its arrays in turn, and removes what was not read since the last visit ("clock").
 */
public final class PackedCache {
    /** The place of something that is not in the cache. */
    public static final int NOWHERE = 0;

    private static final long NO_STAMP = 0;
    private static final int LENGTH = 8;
    private static final int WAS_READ = 12;
    private static final int HEADER_BYTES = 13;

    /** An addition gives up after it has visited arrays of this size, in addition to its own. */
    private static final int MOST_VISITED_BYTES = 1 << 20;

    private final Slabs slabs = new Slabs();
    private final LongSupplier maxBytes;

    /** The number of the slab that was visited last. */
    private int hand;

    /** Creates an empty cache. The limit can change at any time. */
    public PackedCache(LongSupplier maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** The size of the arrays. Thread-safe. */
    public long bytes() {
        return slabs.bytes();
    }

    /** Adds a copy of some bytes with a stamp that is not 0. Returns their place, or {@link #NOWHERE} if there is no room. */
    public int add(long stamp, byte[] content) {
        int slotBytes = Slabs.slotBytes(HEADER_BYTES + content.length);
        if (!makeRoom(slotBytes)) {
            return NOWHERE;
        }
        int place = slabs.allocate(slotBytes);
        Slab slab = slabs.of(place);
        int start = slab.offset(place);
        Words.putInt(slab.bytes, start + LENGTH, content.length);
        slab.bytes[start + WAS_READ] = 0;
        System.arraycopy(content, 0, slab.bytes, start + HEADER_BYTES, content.length);
        VarHandle.releaseFence();
        Words.putLong(slab.bytes, start, stamp);
        return place;
    }

    private boolean makeRoom(int slotBytes) {
        long limit = maxBytes.getAsLong();
        long left = slotBytes > limit / 4 ? 0 : (long) slotBytes + MOST_VISITED_BYTES;
        while (bytes() + slabs.growthFor(slotBytes) > limit) {
            if (left <= 0 || bytes() == 0) {
                return false;
            }
            left -= visitNext(bytes() > limit ? 0 : slotBytes);
        }
        return true;
    }

    /** Removes what was not read from a slab, and the whole slab if it has little left and not the wanted slots. Returns its size. */
    private int visitNext(int wantedSlotBytes) {
        Slab slab = slabs.after(hand);
        hand = slab.number;
        for (int place : slab.addresses()) {
            if (slab.bytes[slab.offset(place) + WAS_READ] == 0) {
                free(slab, place);
            }
            slab.bytes[slab.offset(place) + WAS_READ] = 0;
        }
        if (slab.slotBytes != wantedSlotBytes && slab.used <= slab.slots / 2) {
            drop(slab);
        }
        return slab.bytes.length;
    }

    private void drop(Slab slab) {
        slabs.drain(slab);
        for (int place : slab.addresses()) {
            free(slab, place);
        }
    }

    private void free(Slab slab, int place) {
        Words.putLong(slab.bytes, slab.offset(place), NO_STAMP);
        VarHandle.releaseFence();
        slabs.free(place);
    }

    /** Removes the content with a stamp, if it is still at its place. */
    public void remove(int place, long stamp) {
        Slab slab = holder(place, stamp);
        if (slab != null) {
            free(slab, place);
        }
    }

    /** Drops an array with its content if the cache is above its limit, or mostly empty. Returns whether it did. */
    public boolean shrink() {
        Slab slab = slabs.sparsest(5);
        if (slab == null && bytes() > Math.max(0, maxBytes.getAsLong())) {
            slab = slabs.after(hand);
        }
        if (slab != null) {
            drop(slab);
        }
        return slab != null;
    }

    /** Removes everything. */
    public void clear() {
        while (bytes() > 0) {
            drop(slabs.after(0));
        }
    }

    /** Returns a copy of the content with a stamp, or null if it has left its place. Thread-safe. */
    public byte @Nullable [] get(int place, long stamp) {
        Slab slab = holder(place, stamp);
        if (slab == null) {
            return null;
        }
        int from = slab.offset(place) + HEADER_BYTES;
        byte[] copy = Arrays.copyOfRange(slab.bytes, from, from + beginRead(slab, place));
        return hasStamp(slab, place, stamp) ? copy : null;
    }

    /**
     * Like {@link #get}, but a function copies the part that it needs. It may be given bytes that change, and must then still end
     * and allocate little; its result or its exception is ignored in that case.
     */
    public <T> @Nullable T read(int place, long stamp, Function<ByteBuffer, @Nullable T> reader) {
        Slab slab = holder(place, stamp);
        if (slab == null) {
            return null;
        }
        try {
            T part = reader.apply(
                    ByteBuffer.wrap(slab.bytes).slice(slab.offset(place) + HEADER_BYTES, beginRead(slab, place)));
            return hasStamp(slab, place, stamp) ? part : null;
        } catch (RuntimeException failure) {
            if (hasStamp(slab, place, stamp)) {
                throw failure;
            }
            return null;
        }
    }

    /** Marks a slot as read, and returns a length that fits into it. */
    private static int beginRead(Slab slab, int place) {
        int start = slab.offset(place);
        if (slab.bytes[start + WAS_READ] == 0) {
            slab.bytes[start + WAS_READ] = 1;
        }
        return Math.clamp(Words.getInt(slab.bytes, start + LENGTH), 0, slab.slotBytes - HEADER_BYTES);
    }

    private @Nullable Slab holder(int place, long stamp) {
        Slab slab = slabs.find(place);
        return slab != null && Slab.slot(place) < slab.slots && hasStamp(slab, place, stamp) ? slab : null;
    }

    private static boolean hasStamp(Slab slab, int place, long stamp) {
        VarHandle.acquireFence();
        long found = Words.getLong(slab.bytes, slab.offset(place));
        VarHandle.acquireFence();
        return found == stamp;
    }
}
