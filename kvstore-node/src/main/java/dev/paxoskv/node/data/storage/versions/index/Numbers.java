package dev.paxoskv.node.data.storage.versions.index;

import java.util.Arrays;

/** Reads or writes a sequence of numbers, each in one to ten bytes (LEB128). */
final class Numbers {
    static final int MOST_BYTES = 10;

    private final byte[] bytes;
    private int at;

    Numbers(byte[] bytes, int at) {
        this.bytes = bytes;
        this.at = at;
    }

    int position() {
        return at;
    }

    long next() {
        long number = 0;
        int position = at;
        for (int shift = 0; ; shift += 7) {
            byte part = bytes[position++];
            number |= (part & 0x7fL) << shift;
            if (part >= 0) {
                at = position;
                return number;
            }
        }
    }

    Numbers add(long number) {
        long left = number;
        while ((left & ~0x7fL) != 0) {
            bytes[at++] = (byte) (left | 0x80);
            left >>>= 7;
        }
        bytes[at++] = (byte) left;
        return this;
    }

    Numbers addBytes(byte[] source, int from, int to) {
        System.arraycopy(source, from, bytes, at, to - from);
        at += to - from;
        return this;
    }

    /** Returns what was added, and starts again. */
    byte[] take() {
        byte[] taken = Arrays.copyOf(bytes, at);
        at = 0;
        return taken;
    }
}
