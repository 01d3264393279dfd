package dev.paxoskv.node.api.etcd;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Reads the header blocks that neither use nor change the dynamic table of HPACK (RFC 7541). Only those can be taken out of a
 * connection. The calls of a flood differ only in their timeout, so the rest is decoded once.
 */
final class StatelessHeaders {
    private static final int STATIC_ENTRIES = 61;

    /** How the field of the timeout continues after its first byte: the name as text, or in Huffman's code. */
    private static final byte[] TIMEOUT = "\14grpc-timeout".getBytes(US_ASCII);

    private static final byte[] CODED_TIMEOUT = HexFormat.of().parseHex("899acac8b24d494f6a7f");

    private byte[] known = {};
    private @Nullable Http2Headers decoded;
    private int position;

    /** Returns the headers without the timeout; null if they need the table or are malformed. Overwrites the block. */
    @Nullable Http2Headers read(byte[] block) {
        int kept = 0;
        for (position = 0; position < block.length; ) {
            int start = position;
            if (!skipsField(block)) {
                return null;
            }
            if ((block[start] & 0xef) != 0
                    || !(has(block, start + 1, TIMEOUT) || has(block, start + 1, CODED_TIMEOUT))) {
                System.arraycopy(block, start, block, kept, position - start);
                kept += position - start;
            }
        }
        if (!Arrays.equals(block, 0, kept, known, 0, known.length)) {
            known = Arrays.copyOf(block, kept);
            try {
                decoded = new DefaultHttp2HeadersDecoder().decodeHeaders(1, Unpooled.wrappedBuffer(known));
            } catch (Http2Exception malformed) {
                decoded = null;
            }
        }
        return decoded;
    }

    private boolean skipsField(byte[] block) {
        boolean isIndexed = (block[position] & 0x80) != 0;
        if (!isIndexed && (block[position] & 0x60) != 0) {
            return false; // adds an entry, or changes the size of the table
        }
        int index = number(block, isIndexed ? 0x7f : 0x0f);
        return index <= STATIC_ENTRIES && (isIndexed || ((index > 0 || skipsText(block)) && skipsText(block)));
    }

    private boolean skipsText(byte[] block) {
        int length = number(block, 0x7f);
        if (length > block.length - position) {
            return false;
        }
        position += length;
        return true;
    }

    /** Returns the largest int for a number that is cut off, or has more than three bytes. */
    private int number(byte[] block, int mask) {
        if (position == block.length) {
            return Integer.MAX_VALUE;
        }
        int value = block[position++] & mask;
        boolean continues = value == mask;
        for (int shift = 0; continues && shift <= 7 && position < block.length; shift += 7) {
            continues = block[position] < 0;
            value += (block[position++] & 0x7f) << shift;
        }
        return continues ? Integer.MAX_VALUE : value;
    }

    private static boolean has(byte[] block, int from, byte[] part) {
        return Arrays.equals(block, from, Math.min(block.length, from + part.length), part, 0, part.length);
    }
}
