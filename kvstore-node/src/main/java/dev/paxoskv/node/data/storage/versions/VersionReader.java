package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.statemachine.store.BorrowedVersion;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;

/**
 * Reads one version of a {@linkplain BlockFormat block}: first its key, then the rest. A start does so for each version, and in
 * the native executable a {@code ByteBuffer} costs a call for each byte.
 */
final class VersionReader {
    private static final int NUMBERS = 5;
    private static final byte[] NO_VALUE = {};

    private final byte[] bytes;
    private final int end;
    private int at;

    VersionReader(byte[] bytes, int from, int to) {
        this.bytes = bytes;
        at = Objects.checkFromToIndex(from, to, bytes.length);
        end = to;
    }

    byte[] key() {
        int length = keyLength();
        at += length;
        return Arrays.copyOfRange(bytes, at - length, at);
    }

    VersionReader afterKey() {
        int length = keyLength();
        at += length;
        return this;
    }

    private int keyLength() {
        long length = number();
        if (length < 0 || length > end - at) {
            throw new BufferUnderflowException();
        }
        return (int) length;
    }

    Version version() {
        return new Version(number(), (int) number(), number(), number(), number(), Arrays.copyOfRange(bytes, at, end));
    }

    VersionInfo info() {
        long modRevision = number();
        number();
        return new VersionInfo(modRevision, number(), number(), number(), end - at);
    }

    /** Returns the key and the numbers, and the value without a copy. */
    BorrowedVersion borrowed() {
        byte[] key = key();
        Version numbers = new Version(number(), (int) number(), number(), number(), number(), NO_VALUE);
        return new BorrowedVersion(key, numbers, ByteBuffer.wrap(bytes, at, end - at));
    }

    long modRevision() {
        return number();
    }

    /** Returns the size of the value. */
    int skipNumbers() {
        for (int i = 0; i < NUMBERS; i++) {
            number();
        }
        return end - at;
    }

    int subRevision() {
        number();
        return (int) number();
    }

    /** Returns the value without a copy. */
    ByteBuffer value() {
        int length = skipNumbers();
        return ByteBuffer.wrap(bytes, at, length);
    }

    private long number() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            if (at == end) {
                throw new BufferUnderflowException();
            }
            byte next = bytes[at++];
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                break;
            }
        }
        return value;
    }
}
