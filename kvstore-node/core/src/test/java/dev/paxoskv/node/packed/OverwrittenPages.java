package dev.paxoskv.node.packed;

import java.util.Arrays;

/** Overwrites each page at the moment it is freed, so that no late reader gets away with its old content. */
class OverwrittenPages extends Pages {
    @Override
    void free(int page) {
        Slab slab = slabs.of(page);
        Arrays.fill(slab.bytes, slab.offset(page), slab.offset(page) + slab.slotBytes, (byte) 0x55);
        super.free(page);
    }
}
