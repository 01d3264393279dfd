package dev.paxoskv.node.storage;

import dev.paxoskv.node.memory.Build;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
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

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int DEGREE = 209;

    /** The words of the quotient between two moves of its window. A power of two. */
    private static final int WINDOW = 512;

    private static final int LEAST_FOLDED_BYTES = 8 << 10;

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
        int words = length / Long.BYTES;
        int divided = words - DEGREE;
        long[] quotient = new long[DEGREE + WINDOW];
        byte[] remainder = new byte[DEGREE * Long.BYTES];
        quotient[0] = crc.getValue() ^ 0xffff_ffffL; // the state of the CRC goes into the first word
        for (int i = 0; i < words; i++) {
            int at = i & (WINDOW - 1);
            long word = (long) WORDS.get(bytes, from + i * Long.BYTES);
            word ^= quotient[at + 144] ^ quotient[at + 54] ^ quotient[at + 39] ^ quotient[at + 14] ^ quotient[at];
            if (i >= divided) {
                WORDS.set(remainder, (i - divided) * Long.BYTES, word);
                word = 0;
            }
            quotient[at + DEGREE] = word;
            if (at == WINDOW - 1) {
                System.arraycopy(quotient, WINDOW, quotient, 0, DEGREE);
            }
        }
        crc.reset();
        WORDS.set(remainder, 0, (long) WORDS.get(remainder, 0) ^ 0xffff_ffffL); // cancels the state after the reset
        crc.update(remainder);
        crc.update(bytes, from + words * Long.BYTES, length % Long.BYTES);
    }
}
