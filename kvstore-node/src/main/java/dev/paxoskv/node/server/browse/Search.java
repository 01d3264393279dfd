package dev.paxoskv.node.server.browse;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds a text in keys or values, in linear time (Knuth, Morris and Pratt). There is no index, so each page scans a limited part. */
public final class Search {
    /** The maximum size of the text. */
    public static final int MAX_TEXT_BYTES = 256;

    static final int MAX_KEYS = 50_000;
    static final int MAX_BYTES = 16 << 20;
    private static final int ENOUGH_BYTES = 1 << 20;
    private static final int CONTEXT_BYTES = 40;

    private final byte[] text;
    private final In in;
    private final boolean ignoreCase;

    /** Whether to ignore the case of letters outside ASCII too, which needs a copy of each key and value. */
    private final boolean foldsLetters;

    /** For each matched length, the length that still matches after a mismatch. */
    private final int[] fallback;

    /** Where to look. */
    public enum In {
        KEYS,
        VALUES,
        BOTH
    }

    /** A key that was found; with the text around the match if that is in its value. */
    public record Match(Folder.Key key, @Nullable String excerpt) {}

    /**
     * The result of one scan.
     *
     * @param next the start of the next scan; null if all keys were examined
     */
    public record Page(long revision, int examined, List<Match> matches, byte @Nullable [] next) {}

    /** Creates a search for a text that is not empty. Only letters in UTF-8 have a case. */
    public Search(byte[] text, In in, boolean ignoreCase) {
        this.in = in;
        this.ignoreCase = ignoreCase;
        foldsLetters = ignoreCase && new String(text, UTF_8).codePoints().anyMatch(Search::isWideLetter);
        this.text = foldsLetters ? withLettersFolded(text) : text;
        fallback = new int[text.length + 1];
        for (int i = 1; i < text.length; i++) {
            fallback[i + 1] = step(fallback[i], this.text[i]);
        }
    }

    /** Scans the keys with a prefix from {@code start} on, until it has {@code limit} matches or has done enough work. */
    public Page read(ReadView view, byte[] prefix, byte[] start, int limit) {
        try (ReadView.Hold _ = view.hold()) {
            ReadableKeys walk =
                    new ReadableKeys(view, KeyRange.ofPrefix(prefix).intersection(new KeyRange(start, null)));
            List<Match> matches = new ArrayList<>();
            byte[] last = start;
            int examined = 0;
            long read = 0;
            long found = 0;
            VersionCursor at = walk.next();
            for (;
                    at != null
                            && matches.size() < limit
                            && examined < MAX_KEYS
                            && read < MAX_BYTES
                            && found < ENOUGH_BYTES;
                    at = walk.next()) {
                last = at.key();
                examined++;
                read += last.length + (in == In.KEYS ? 0 : at.info().valueBytes());
                String excerpt = in == In.KEYS ? null : excerpt(at.version().value());
                if (excerpt != null || (in != In.VALUES && find(last) >= 0)) {
                    matches.add(new Match(new Folder.Key(last, at.info()), excerpt));
                    found += last.length;
                }
            }
            return new Page(
                    view.revision(), examined, matches, at == null ? null : ReadableKeys.between(last, at.key()));
        }
    }

    private @Nullable String excerpt(byte[] value) {
        int at = find(value);
        if (at < 0) {
            return null;
        }
        int from = startOfCharacter(value, Math.max(0, at - CONTEXT_BYTES));
        int to = startOfCharacter(value, Math.min(value.length, at + text.length + CONTEXT_BYTES));
        return new String(value, from, to - from, UTF_8);
    }

    /** Skips the rest of a character of UTF-8. */
    private static int startOfCharacter(byte[] bytes, int from) {
        int at = from;
        while (at < Math.min(bytes.length, from + 3) && (bytes[at] & 0xc0) == 0x80) {
            at++;
        }
        return at;
    }

    /** The position of the first match; -1 if there is none. */
    int find(byte[] stored) {
        byte[] bytes = foldsLetters ? withLettersFolded(stored) : stored;
        int matched = 0;
        for (int i = 0; i < bytes.length; i++) {
            matched = step(matched, bytes[i]);
            if (matched == text.length) {
                return i + 1 - matched;
            }
        }
        return -1;
    }

    private int step(int before, byte next) {
        int matched = before;
        while (matched > 0 && fold(text[matched]) != fold(next)) {
            matched = fallback[matched];
        }
        return fold(text[matched]) == fold(next) ? matched + 1 : 0;
    }

    private static boolean isWideLetter(int character) {
        return character > 0x7f && Character.toLowerCase(character) != Character.toUpperCase(character);
    }

    /** Folds the characters of more than one byte. The few whose length would change stay, so that all keep their positions. */
    private static byte[] withLettersFolded(byte[] bytes) {
        byte[] folded = bytes.clone();
        for (int at = 0; at < bytes.length; at++) {
            int length = Integer.numberOfLeadingZeros(~bytes[at] << 24);
            if (length < 2 || length > 4 || startOfCharacter(bytes, at + 1) < at + length) {
                continue;
            }
            int character = bytes[at] & (0x7f >> length);
            for (int i = 1; i < length; i++) {
                character = (character << 6) | (bytes[at + i] & 0x3f);
            }
            int lower = Character.toLowerCase(Character.toUpperCase(character));
            if (lower != character) {
                byte[] encoded = Character.toString(lower).getBytes(UTF_8);
                System.arraycopy(encoded, 0, folded, at, encoded.length == length ? length : 0);
            }
        }
        return folded;
    }

    private int fold(byte letter) {
        return ignoreCase && letter >= 'A' && letter <= 'Z' ? letter + ('a' - 'A') : letter;
    }
}
