package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.versions.BlockFormat;
import java.nio.ByteBuffer;

/**
 * Blocks of versions. Reports a damaged one at the first read, because MVStore's compaction would copy it to a chunk with a
 * valid checksum.
 */
final class BlockType extends BytesType {
    private final Runnable onDamage;

    BlockType(Runnable onDamage) {
        this.onDamage = onDamage;
    }

    @Override
    public byte[] read(ByteBuffer in) {
        byte[] block = super.read(in);
        if (!BlockFormat.isIntact(block)) {
            onDamage.run();
        }
        return block;
    }
}
