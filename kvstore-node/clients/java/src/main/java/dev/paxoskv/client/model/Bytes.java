package dev.paxoskv.client.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A key or a value: any bytes, usually text in UTF-8. Immutable, and ordered like the keys of the store. */
public final class Bytes implements Comparable<Bytes> {
    /** No bytes. */
    public static final Bytes EMPTY = new Bytes(new byte[0]);

    private final byte[] content;

    private Bytes(byte[] content) {
        this.content = content;
    }

    /**
     * Encodes a text in UTF-8.
     *
     * @throws IllegalArgumentException if it has an unpaired surrogate, which would be stored as a question mark
     */
    public static Bytes of(String text) {
        int index = 0;
        while (index < text.length()) {
            int point = text.codePointAt(index);
            if (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
                throw new IllegalArgumentException("the text has an unpaired surrogate at index " + index);
            }
            index += Character.charCount(point);
        }
        return new Bytes(text.getBytes(UTF_8));
    }

    /** Copies an array. */
    public static Bytes of(byte[] bytes) {
        return new Bytes(bytes.clone());
    }

    /** Returns a copy of the bytes. */
    public byte[] toByteArray() {
        return content.clone();
    }

    /** Decodes UTF-8. Invalid bytes become the replacement character U+FFFD. */
    public String text() {
        return new String(content, UTF_8);
    }

    /** Whether the bytes are valid UTF-8, so that {@link #text} loses nothing. */
    public boolean isText() {
        String text = text();
        return text.indexOf(0xFFFD) < 0 || Arrays.equals(text.getBytes(UTF_8), content);
    }

    /** Returns the number of bytes. */
    public int size() {
        return content.length;
    }

    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(content, other.content);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Bytes that && Arrays.equals(content, that.content);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(content);
    }

    /** Returns the {@link #text}. */
    @Override
    public String toString() {
        return text();
    }
}
