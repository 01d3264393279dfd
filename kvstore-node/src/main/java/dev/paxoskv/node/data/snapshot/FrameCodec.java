package dev.paxoskv.node.data.snapshot;

import dev.paxoskv.node.data.storage.LongChecksums;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The envelope of a frame: the length of its content, its section, a CRC32C, the content. The checksum also covers the
 * number of the frame and the capture, which are not in the frame. So a frame at a wrong position is detected.
 */
final class FrameCodec {
    static final int ENVELOPE_BYTES = Integer.BYTES + 1 + Integer.BYTES;

    private static final int CHECKSUM_AT = Integer.BYTES + 1;

    private FrameCodec() {}

    static Rope wrap(long capture, long index, Section section, Rope content) {
        int length = content.size();
        if (length > Frame.MAX_BYTES - ENVELOPE_BYTES) {
            throw new SnapshotException(
                    "an entry of " + length + " bytes exceeds the maximum size of a snapshot's frame");
        }
        List<ByteBuffer> slices = new ArrayList<>(1 + content.slices().size());
        slices.add(ByteBuffer.allocate(ENVELOPE_BYTES)
                .putInt(length)
                .put(section.code())
                .putInt(checksum(capture, index, section.code(), content))
                .flip());
        slices.addAll(content.slices());
        return new Rope(slices);
    }

    /** Returns the length of the content for this envelope. */
    static int contentLength(ByteBuffer envelope, long index) {
        int length = envelope.getInt(0);
        if (length < 0 || length > Frame.MAX_BYTES - ENVELOPE_BYTES) {
            throw damaged(index, "a length of " + length + " bytes");
        }
        return length;
    }

    /** Returns the verified content of a frame. The header's frame belongs to capture 0. */
    static ByteBuffer unwrap(long capture, long index, Section expected, ByteBuffer bytes) {
        ByteBuffer frame = bytes.slice();
        int size = frame.limit();
        if (size < ENVELOPE_BYTES || size - ENVELOPE_BYTES != contentLength(frame, index)) {
            throw damaged(index, size + " bytes, which does not match its length");
        }
        byte code = frame.get(Integer.BYTES);
        ByteBuffer content = frame.position(ENVELOPE_BYTES);
        int checksum = checksum(capture, index, code, new Rope(List.of(content)));
        if (checksum != frame.getInt(CHECKSUM_AT)) {
            throw damaged(index, "a wrong checksum");
        }
        if (code != expected.code()) {
            throw damaged(index, "content of kind " + code + ", where " + expected.code() + " belongs");
        }
        return content;
    }

    static SnapshotException damaged(long index, String how) {
        return new SnapshotException(
                "the snapshot is damaged: frame " + index + " has " + how + ". Take another snapshot, or another copy");
    }

    private static int checksum(long capture, long index, byte code, Rope content) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES + 1)
                .putLong(capture)
                .putLong(index)
                .putInt(content.size())
                .put(code)
                .flip());
        content.slices().forEach(slice -> LongChecksums.update(crc, slice));
        return (int) crc.getValue();
    }
}
