package dev.paxoskv.node.packed;

import java.util.BitSet;

/** An array that is divided into slots of one size for all its life. The address of a slot is never 0. */
final class Slab {
    /** The low bits of an address are the slot, and the others the number of the slab. */
    static final int SLOT_BITS = 12;

    final int number;
    final int slotBytes;
    final int slots;
    final byte[] bytes;

    /** The slots in use. Only the writer uses this field and the following ones. */
    final BitSet taken;

    int used;

    /** Whether its free slots stay free, and it is dropped with the last used one. */
    boolean draining;

    Slab(int number, int slotBytes, int slots) {
        this.number = number;
        this.slotBytes = slotBytes;
        this.slots = slots;
        bytes = new byte[slotBytes * slots];
        taken = new BitSet(slots);
    }

    static int slot(int address) {
        return address & ((1 << SLOT_BITS) - 1);
    }

    int address(int slot) {
        return number << SLOT_BITS | slot;
    }

    /** Returns the position of a slot in the array. */
    int offset(int address) {
        return slot(address) * slotBytes;
    }

    /** The addresses of the slots in use. */
    int[] addresses() {
        return taken.stream().map(this::address).toArray();
    }
}
