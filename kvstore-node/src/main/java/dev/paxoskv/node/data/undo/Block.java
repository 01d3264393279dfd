package dev.paxoskv.node.data.undo;

import dev.paxoskv.node.statemachine.store.BinaryReader;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * An entry in the index of a segment. A block has some changes in two compressed parts: the <em>heads</em> and then the previous
 * values, so that a scan does not decompress the values.
 *
 * @param firstKey the start of its first key
 */
record Block(byte[] firstKey, int changes, Part heads, Part values) {
    /** Long keys would make the index as large as the blocks. */
    static final int KEY_BYTES = 128;

    // The flags of a change.
    static final int DELETION = 1;
    static final int HAS_PREVIOUS = 2;
    static final int ERASED = 4;
    static final int EXPIRY = 8;

    /** The name of a user follows, which is empty for none. Otherwise the user is that of the change before. */
    static final int OTHER_USER = 16;

    /** Bytes in the format of zlib, with the CRC-32C of the compressed form. */
    record Part(long at, int bytes, int plainBytes, int checksum) {
        long end() {
            return at + bytes;
        }

        private void write(BinaryWriter out) {
            out.putVarint(bytes).putVarint(plainBytes).putVarint(Integer.toUnsignedLong(checksum));
        }

        private static Part read(BinaryReader in, long at) {
            return new Part(at, (int) in.getVarint(), (int) in.getVarint(), (int) in.getVarint());
        }
    }

    static byte[] startOf(byte[] key) {
        return Arrays.copyOf(key, Math.min(key.length, KEY_BYTES));
    }

    static byte[] encode(List<Block> index) {
        BinaryWriter out = new BinaryWriter().putVarint(index.size());
        for (Block block : index) {
            out.putBytes(block.firstKey).putVarint(block.changes);
            block.heads.write(out);
            block.values.write(out);
        }
        return out.toBytes();
    }

    static List<Block> decode(byte[] encoded) {
        BinaryReader in = new BinaryReader(encoded, "index of a segment");
        List<Block> index = new ArrayList<>();
        for (int left = in.getCount(); left > 0; left--) {
            byte[] firstKey = in.getBytes();
            int changes = (int) in.getVarint();
            Part heads =
                    Part.read(in, index.isEmpty() ? 0 : index.getLast().values.end());
            index.add(new Block(firstKey, changes, heads, Part.read(in, heads.end())));
        }
        return index;
    }

    static int checksum(byte[] bytes, int length) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, length);
        return (int) checksum.getValue();
    }
}
