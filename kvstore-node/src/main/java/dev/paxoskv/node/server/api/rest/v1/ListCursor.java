package dev.paxoskv.node.server.api.rest.v1;

import dev.paxoskv.node.server.api.rest.request.Problem;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Base64;

/**
 * The start of the next page: the remaining keys, and the revision of all pages. Opaque to clients, but neither secret nor
 * trusted: clients could request the same with other parameters.
 *
 * @param revision the revision of every page
 * @param from the first remaining key
 * @param to the {@code range_end} of the whole list
 */
record ListCursor(long revision, byte[] from, byte[] to) {

    private static final byte FORMAT = 1;

    String encoded() {
        byte[] bytes = ByteBuffer.allocate(1 + Long.BYTES + Integer.BYTES + from.length + to.length)
                .put(FORMAT)
                .putLong(revision)
                .putInt(from.length)
                .put(from)
                .put(to)
                .array();
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    static ListCursor decode(String text) {
        try {
            ByteBuffer in = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text));
            if (in.get() == FORMAT) {
                long revision = in.getLong();
                int length = in.getInt();
                if (revision >= 1 && length >= 1 && length <= in.remaining()) {
                    return new ListCursor(revision, take(in, length), take(in, in.remaining()));
                }
            }
        } catch (IllegalArgumentException | BufferUnderflowException _) {
            // reported below
        }
        throw Problem.invalid("invalid cursor; start again without a cursor");
    }

    private static byte[] take(ByteBuffer in, int length) {
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
