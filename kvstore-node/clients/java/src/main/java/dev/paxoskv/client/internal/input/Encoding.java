package dev.paxoskv.client.internal.input;

import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Detects the encoding of a text from its first bytes. */
final class Encoding {
    private static final int SAMPLE_BYTES = 512;

    private Encoding() {}

    /** Returns UTF-8, UTF-16LE or UTF-16BE. Consumes nothing, not even a byte order mark. */
    static Charset of(ByteBuffer start) {
        ByteBuffer sample = start.slice(start.position(), Math.min(start.remaining(), SAMPLE_BYTES));
        if (isUtf16(sample, 1)) {
            return StandardCharsets.UTF_16LE;
        }
        return isUtf16(sample, 0) ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8;
    }

    /**
     * Without a mark, UTF-16 shows in the zero bytes of its Latin characters. A single zero byte is not enough evidence,
     * because almost any bytes decode as UTF-16, so damaged UTF-8 would be misread.
     *
     * @param high the offset of the high byte in a pair
     */
    private static boolean isUtf16(ByteBuffer sample, int high) {
        int pairs = sample.limit() / 2;
        if (pairs > 0 && sample.get(high) == (byte) 0xFE && sample.get(1 - high) == (byte) 0xFF) {
            return true;
        }
        int latin = 0;
        for (int pair = 0; pair < pairs; pair++) {
            if (sample.get(2 * pair + high) == 0 && sample.get(2 * pair + 1 - high) != 0) {
                latin++;
            }
            if (pair == 1 && latin == 2) {
                return true;
            }
        }
        return 2 * latin > pairs;
    }
}
