package dev.paxoskv.node.data.undo;

import dev.paxoskv.node.statemachine.ClockDoubt;
import dev.paxoskv.node.undo.Span;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;

/**
 * An immutable file of the undo history, as its trailer describes it. The file has {@link Block}s, their index, and the trailer.
 *
 * @param id tells files with the same revisions apart
 * @param recorded when its changes were recorded
 * @param weight the size of its changes before compression, each with a fixed addition
 * @param indexAt the position of the index, which ends at the trailer
 */
public record SegmentFile(
        long cluster,
        long id,
        Span span,
        Recorded recorded,
        long weight,
        long indexAt,
        int indexBytes,
        int indexChecksum) {
    public static final int TRAILER_BYTES = 12 * Long.BYTES + 4 * Integer.BYTES;

    static final String SUFFIX = ".segment";

    /** The suffix of a file that is being written. */
    static final String PART = ".part";

    private static final int FORMAT = 1;

    /** The first and the last time at which a member recorded changes of a segment, by its own clock. */
    public record Recorded(long firstMillis, long lastMillis) {
        Recorded and(Recorded other) {
            return new Recorded(Math.min(firstMillis, other.firstMillis), Math.max(lastMillis, other.lastMillis));
        }
    }

    public String name() {
        return name(id, SUFFIX);
    }

    static String name(long id, String suffix) {
        return HexFormat.of().toHexDigits(id) + suffix;
    }

    /** The size of the file. */
    public long bytes() {
        return indexAt + indexBytes + TRAILER_BYTES;
    }

    public byte[] trailer() {
        ByteBuffer out = ByteBuffer.allocate(TRAILER_BYTES)
                .putLong(cluster)
                .putLong(id)
                .putLong(span.after())
                .putLong(span.last())
                .putLong(span.startMillis())
                .putLong(span.endMillis())
                .putLong(span.doubt().fromMillis())
                .putLong(span.doubt().toMillis())
                .putLong(recorded.firstMillis)
                .putLong(recorded.lastMillis)
                .putLong(weight)
                .putLong(indexAt)
                .putInt(indexBytes)
                .putInt(indexChecksum)
                .putInt(FORMAT);
        return out.putInt(Block.checksum(out.array(), out.position())).array();
    }

    /** Reads a trailer. Empty if it is damaged, or of another format. */
    public static Optional<SegmentFile> of(byte[] trailer) {
        if (trailer.length != TRAILER_BYTES) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(trailer);
        SegmentFile file = new SegmentFile(
                in.getLong(),
                in.getLong(),
                new Span(
                        in.getLong(),
                        in.getLong(),
                        in.getLong(),
                        in.getLong(),
                        new ClockDoubt(in.getLong(), in.getLong())),
                new Recorded(in.getLong(), in.getLong()),
                in.getLong(),
                in.getLong(),
                in.getInt(),
                in.getInt());
        boolean isIntact = in.getInt() == FORMAT && Block.checksum(trailer, in.position()) == in.getInt();
        return isIntact ? Optional.of(file) : Optional.empty();
    }
}
