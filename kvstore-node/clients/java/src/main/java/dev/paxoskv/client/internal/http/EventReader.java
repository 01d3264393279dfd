package dev.paxoskv.client.internal.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.paxoskv.client.error.PaxosKvException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Parses the Server-Sent Events of a node, which have one line of data each. Used by one thread. */
final class EventReader {
    private final InputStream in;
    private final int maxBytes;
    private final byte[] buffer = new byte[8192];
    private int position;
    private int limit;

    /**
     * An event.
     *
     * @param type empty for changes
     * @param id the revision, or 0 if the event has none
     */
    record Event(String type, long id, byte[] data) {}

    EventReader(InputStream in, int maxBytes) {
        this.in = in;
        this.maxBytes = maxBytes;
    }

    /** Returns the next event, or null at the end of the stream. An incomplete event is dropped. */
    @Nullable Event next() throws IOException {
        String type = "";
        long id = 0;
        byte[] data = {};
        for (byte[] line = line(); line != null; line = line()) {
            String start = new String(line, 0, Math.min(line.length, 64), ISO_8859_1).stripTrailing();
            if (start.isEmpty() && data.length > 0) {
                return new Event(type, id, data);
            }
            if (start.startsWith("event: ")) {
                type = start.substring("event: ".length());
            } else if (start.startsWith("id: ")) {
                id = revision(start.substring("id: ".length()));
            } else if (start.startsWith("data: ")) {
                data = Arrays.copyOfRange(line, "data: ".length(), line.length);
            }
        }
        return null;
    }

    private static long revision(String id) throws IOException {
        try {
            return Long.parseLong(id);
        } catch (NumberFormatException e) {
            throw new IOException("the id of an event is not a revision", e);
        }
    }

    private byte @Nullable [] line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        while (position < limit || fill()) {
            int start = position;
            while (position < limit && buffer[position] != '\n') {
                position++;
            }
            if (position - start > maxBytes - line.size()) {
                throw new PaxosKvException(
                        "the changes of a revision are larger than " + maxBytes + " bytes; watch fewer keys", 0, "");
            }
            line.write(buffer, start, position - start);
            if (position < limit) {
                position++;
                return line.toByteArray();
            }
        }
        return null;
    }

    private boolean fill() throws IOException {
        position = 0;
        limit = in.read(buffer);
        return limit > 0;
    }
}
