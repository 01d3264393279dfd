package dev.paxoskv.node.data.storage.versions;

import org.jspecify.annotations.Nullable;

/**
 * A file on the heap without what only a disk needs. Readers skip the checksums of its blocks, and it computes a head from its
 * block, because stored heads would be another copy of all keys.
 */
public final class CompactHeapFile extends HeapStateFile {

    @Override
    public boolean isVerified() {
        return true;
    }

    @Override
    public HeapStateFile heads() {
        return new ComputedHeads();
    }

    private final class ComputedHeads extends HeapStateFile {
        @Override
        public byte @Nullable [] get(long block) {
            byte[] content = CompactHeapFile.this.get(block);
            return content == null ? null : BlockHead.of(content);
        }

        @Override
        public void put(long block, byte[] head) {}

        @Override
        public @Nullable Long next(long block) {
            return CompactHeapFile.this.next(block);
        }

        @Override
        public long size() {
            return CompactHeapFile.this.size();
        }
    }
}
