package dev.paxoskv.node.data.storage;

import dev.paxoskv.node.platform.memory.Build;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Adds long content to a CRC-32C. A JVM uses the processor's instruction for that, but GraalVM has no option to do so, and the
 * JDK then looks up each byte in a table. So the native executable first folds the content into 209 words with the same checksum.
 *
 * <p>A CRC is a remainder, and stays the same if the content is first reduced by a multiple of its polynomial. One multiple is
 * x^209 + x^144 + x^54 + x^39 + x^14 + 1. Its 64th power has the same terms in x^64, so the division by it takes five exclusive
 * ors for each word of 64 bits.
 */
public final class LongChecksums {

    private static final int DEGREE = 209;
    private static final long INVERSION = 0xffff_ffffL;

    /** The words that are divided at a time. A power of two. */
    private static final int STEP = 512;

    /** Below this, the fixed costs take most of the gain. */
    private static final int LEAST_FOLDED_BYTES = 4 << 10;

    private static final int[] LOWER_TERMS = {144, 54, 39, 14, 0};
    private static final ThreadLocal<Scratch> SCRATCH = ThreadLocal.withInitial(Scratch::new);

    /** New arrays would be as large as a usual block. */
    private static final class Scratch {
        /** The last words of the quotient, and then the next ones of the content. */
        final long[] window = new long[DEGREE + STEP];

        final ByteBuffer remainder = ByteBuffer.allocate(DEGREE * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        final LongBuffer remainderWords = remainder.asLongBuffer();
    }

    private LongChecksums() {}

    /** Has the effect of {@link CRC32C#update(byte[], int, int)}. */
    public static void update(CRC32C crc, byte[] bytes, int from, int length) {
        if (length >= LEAST_FOLDED_BYTES && Build.current() != Build.JVM) {
            fold(crc, bytes, from, length);
        } else {
            crc.update(bytes, from, length);
        }
    }

    /** Adds the remaining bytes of a buffer, and does not move it. */
    public static void update(CRC32C crc, ByteBuffer bytes) {
        if (bytes.hasArray()) {
            update(crc, bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
        } else {
            crc.update(bytes.duplicate());
        }
    }

    /** Adds content of at least {@link #DEGREE} words. */
    static void fold(CRC32C crc, byte[] bytes, int from, int length) {
        ByteBuffer content = ByteBuffer.wrap(bytes, from, length).order(ByteOrder.LITTLE_ENDIAN);
        LongBuffer words = content.asLongBuffer();
        Scratch scratch = SCRATCH.get();
        long[] window = scratch.window;
        if (window.length != DEGREE + STEP) { // tells the compiler its length
            throw new IllegalStateException("the window has the wrong size");
        }
        Arrays.fill(window, 0, DEGREE, 0);
        window[0] = crc.getValue() ^ INVERSION; // the state of the CRC goes into the first word
        while (words.remaining() > DEGREE) {
            int count = Math.min(STEP, words.remaining() - DEGREE);
            words.get(window, DEGREE, count);
            for (int i = 0; i < count; i++) {
                int at = i & (STEP - 1); // shows the compiler that no index needs a check
                window[at + DEGREE] ^=
                        window[at + 144] ^ window[at + 54] ^ window[at + 39] ^ window[at + 14] ^ window[at];
            }
            System.arraycopy(window, count, window, 0, DEGREE);
        }
        crc.reset();
        window[0] ^= INVERSION; // cancels the state after the reset
        words.get(window, DEGREE, DEGREE);
        for (int term : LOWER_TERMS) {
            for (int i = term; i < DEGREE; i++) {
                window[DEGREE + i - term] ^= window[i];
            }
        }
        scratch.remainderWords.put(0, window, DEGREE, DEGREE);
        crc.update(scratch.remainder.clear());
        crc.update(bytes, from + length - length % Long.BYTES, length % Long.BYTES);
    }
}
