package dev.paxoskv.node.packed;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Allocates slots in {@linkplain Slab slabs}. There are eight sizes of slots for each power of two, each with its own slabs, which
 * grow by an eighth at a time. One thread allocates and frees; any thread may find a slab.
 */
final class Slabs {
    /** The collector of a native executable does not copy arrays of half this size, and G1 needs no special region for them. */
    private static final int MOST_SLAB_BYTES = 256 << 10;

    private static final int LEAST_SLAB_BYTES = 1 << 10;
    private static final int LEAST_SLOT_BYTES = MOST_SLAB_BYTES >> Slab.SLOT_BITS;
    private static final int STEP_BITS = 3;

    /** This much free space is not worth any work. */
    static final int IDLE_BYTES = 1 << 20;

    private final @Nullable Pool[] pools = new Pool[Integer.SIZE << STEP_BITS];
    private final BitSet numbers = new BitSet();
    private volatile @Nullable Slab[] table = new Slab[8];
    private volatile long bytes;
    private long usedBytes;

    /** The size of the slots that can be allocated without a new slab. */
    private long spareBytes;

    /** The slabs for one size, without those that drain. */
    private static final class Pool {
        private final List<Slab> notFull = new ArrayList<>();
        private long slots;
        private long spare;
    }

    /** Returns the size of the slot for some bytes, a multiple of eight. */
    static int slotBytes(int bytes) {
        int last = Math.max(bytes, LEAST_SLOT_BYTES) - 1;
        return (last | ((Integer.highestOneBit(last) >> STEP_BITS) - 1)) + 1;
    }

    private Pool pool(int slotBytes) {
        int shift = Integer.SIZE - 1 - Integer.numberOfLeadingZeros(slotBytes) - STEP_BITS;
        int index = (shift << STEP_BITS) + (slotBytes >> shift);
        Pool pool = pools[index];
        if (pool == null) {
            pool = new Pool();
            pools[index] = pool;
        }
        return pool;
    }

    /** The size of all slabs. Thread-safe. */
    long bytes() {
        return bytes;
    }

    long usedBytes() {
        return usedBytes;
    }

    /** Returns the slab of a slot that is in use. */
    Slab of(int address) {
        return Objects.requireNonNull(find(address), "the slab of a used slot is gone");
    }

    /** Returns the slab of any address, or null. If the slot is not in use, it may be another slab with the same number. */
    @Nullable Slab find(int address) {
        @Nullable Slab[] all = table;
        int number = address >>> Slab.SLOT_BITS;
        return number < all.length ? all[number] : null;
    }

    /** Returns the slab after the one with a number, or else the first one. There must be one. */
    Slab after(int number) {
        int next = numbers.nextSetBit(number + 1);
        return Objects.requireNonNull(table[next < 0 ? numbers.nextSetBit(0) : next]);
    }

    /** Returns the size of the new slab that an allocation would need, or 0. */
    int growthFor(int slotBytes) {
        Pool pool = pool(slotBytes);
        int wanted = Math.clamp(pool.slots * slotBytes / 8, LEAST_SLAB_BYTES, MOST_SLAB_BYTES);
        return pool.spare > 0 ? 0 : Math.max(1, wanted / slotBytes) * slotBytes;
    }

    /** Returns the address of a free slot for some bytes. It still has its former content. */
    int allocate(int wanted) {
        int slotBytes = slotBytes(wanted);
        Pool pool = pool(slotBytes);
        if (pool.spare == 0) {
            grow(pool, slotBytes);
        }
        Slab slab = pool.notFull.getLast();
        int slot = slab.taken.nextClearBit(0);
        slab.taken.set(slot);
        slab.used++;
        if (slab.used == slab.slots) {
            pool.notFull.removeLast();
        }
        usedBytes += slotBytes;
        addSpare(pool, slab, -1);
        return slab.address(slot);
    }

    private void addSpare(Pool pool, Slab slab, long slots) {
        pool.spare += slots;
        spareBytes += slots * slab.slotBytes;
    }

    private void grow(Pool pool, int slotBytes) {
        int number = Objects.checkIndex(numbers.nextClearBit(1), 1 << (Integer.SIZE - Slab.SLOT_BITS));
        Slab slab = new Slab(number, slotBytes, growthFor(slotBytes) / slotBytes);
        register(slab, true);
        pool.notFull.add(slab);
        pool.slots += slab.slots;
        addSpare(pool, slab, slab.slots);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // one writer
    private void register(Slab slab, boolean present) {
        if (slab.number == table.length) {
            table = Arrays.copyOf(table, 2 * slab.number);
        }
        table[slab.number] = present ? slab : null;
        numbers.set(slab.number, present);
        bytes += present ? slab.bytes.length : -slab.bytes.length;
    }

    void free(int address) {
        Slab slab = of(address);
        assert slab.taken.get(Slab.slot(address)) : "a slot is freed twice";
        slab.taken.clear(Slab.slot(address));
        slab.used--;
        usedBytes -= slab.slotBytes;
        if (!slab.draining) {
            Pool pool = pool(slab.slotBytes);
            addSpare(pool, slab, 1);
            if (slab.used == slab.slots - 1) {
                pool.notFull.add(slab);
            }
        } else if (slab.used == 0) {
            register(slab, false);
        }
    }

    /** Allocates nothing more in a slab, and drops it when it is empty. */
    void drain(Slab slab) {
        Pool pool = pool(slab.slotBytes);
        pool.notFull.remove(slab);
        pool.slots -= slab.slots;
        addSpare(pool, slab, (long) slab.used - slab.slots);
        slab.draining = true;
        if (slab.used == 0) {
            register(slab, false);
        }
    }

    /**
     * Returns the emptiest slab whose content fits into the others, or null.
     *
     * @param eighths the share of free space up to which the result is null, in addition to {@link #IDLE_BYTES}
     */
    @Nullable Slab sparsest(int eighths) {
        if (spareBytes <= IDLE_BYTES + bytes * eighths / 8) {
            return null;
        }
        Slab best = null;
        for (Pool pool : pools) {
            if (pool != null && pool.spare > pool.slots * eighths / 8) {
                for (Slab slab : pool.notFull) {
                    if (pool.spare >= slab.slots && (best == null || slab.used * best.slots < best.used * slab.slots)) {
                        best = slab;
                    }
                }
            }
        }
        return best;
    }
}
