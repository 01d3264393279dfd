package dev.paxoskv.node.statemachine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.statemachine.store.BinaryReader;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The authors of consecutive revisions, dictionary-encoded: each revision has the index of its author. An index takes no
 * space while the page has one author, one byte up to 256 authors, and two beyond. Not thread-safe.
 */
final class AuthorPage {

    static final int REVISIONS = 16_384;

    /** The objects of a page, or of an entry of its dictionary. */
    private static final int OVERHEAD_BYTES = 128;

    private final long first;
    private final List<Author> dictionary = new ArrayList<>();
    private final Map<Author, Integer> indexes = new HashMap<>();

    /** The two bytes of the indexes. Each array is empty while it would have only zeros. */
    private byte[] low = {};

    private byte[] high = {};
    private int size;
    private int dictionaryBytes;

    AuthorPage(long first) {
        this.first = first;
    }

    long first() {
        return first;
    }

    long last() {
        return first + size - 1;
    }

    /** An estimate of its memory. */
    int bytes() {
        return OVERHEAD_BYTES + dictionaryBytes + low.length + high.length;
    }

    /** Adds the next revision. */
    void append(Author author) {
        int index = indexOf(author);
        low = with(low, (byte) index);
        high = with(high, (byte) (index >> Byte.SIZE));
        size++;
    }

    private byte[] with(byte[] bytes, byte next) {
        if (next == 0) {
            return bytes;
        }
        byte[] allocated = bytes.length == 0 ? new byte[REVISIONS] : bytes;
        allocated[size] = next;
        return allocated;
    }

    private int indexOf(Author author) {
        Integer known = indexes.get(author);
        if (known != null) {
            return known;
        }
        indexes.put(author, dictionary.size());
        dictionary.add(author);
        dictionaryBytes += OVERHEAD_BYTES + name(author).length;
        return dictionary.size() - 1;
    }

    private static byte[] name(Author author) {
        return Objects.requireNonNullElse(author.user(), "").getBytes(UTF_8);
    }

    /** Returns the author of a revision that is not before the first one. */
    Author get(long revision) {
        return revision > last() ? Author.UNKNOWN : dictionary.get(index(low, high, (int) (revision - first)));
    }

    private static int index(byte[] low, byte[] high, int at) {
        return (low.length == 0 ? 0 : low[at] & 0xff) | (high.length == 0 ? 0 : (high[at] & 0xff) << Byte.SIZE);
    }

    void write(BinaryWriter out) {
        out.putVarint(first).putVarint(size).putVarint(dictionary.size());
        dictionary.forEach(author -> out.putByte(author.leaseExpired() ? 1 : 0).putBytes(name(author)));
        out.putBytes(used(low)).putBytes(used(high));
    }

    /** The writer reads the array later, and only that of a full page never changes. */
    private byte[] used(byte[] bytes) {
        return bytes.length <= size ? bytes : Arrays.copyOf(bytes, size);
    }

    static AuthorPage read(BinaryReader in) {
        AuthorPage page = new AuthorPage(in.getVarint());
        long size = in.getVarint();
        if (size < 1 || size > REVISIONS) {
            throw in.damaged("a page of " + size + " revisions");
        }
        page.size = (int) size;
        for (int left = in.getCount(); left > 0; left--) {
            boolean expired = in.getByte() == 1;
            String user = new String(in.getBytes(), UTF_8);
            page.indexOf(expired ? Author.EXPIRY : Author.of(user));
        }
        page.low = readIndexes(in, size);
        page.high = readIndexes(in, size);
        for (int at = 0; at < size; at++) {
            if (index(page.low, page.high, at) >= page.dictionary.size()) {
                throw in.damaged("a revision has no author");
            }
        }
        return page;
    }

    private static byte[] readIndexes(BinaryReader in, long size) {
        byte[] stored = in.getBytes();
        if (stored.length != 0 && stored.length != size) {
            throw in.damaged(stored.length + " authors of " + size + " revisions");
        }
        return stored.length == 0 ? stored : Arrays.copyOf(stored, REVISIONS);
    }
}
