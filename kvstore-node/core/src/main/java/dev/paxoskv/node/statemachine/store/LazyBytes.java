package dev.paxoskv.node.statemachine.store;

import java.util.function.Supplier;

/**
 * Bytes that the first thread to need them encodes, so that the applier does not have to. Their source may keep memory until
 * then, so the owner reads them before it drops them. Thread-safe.
 */
public final class LazyBytes {
    private final int length;
    private Supplier<byte[]> source;

    LazyBytes(int length, Supplier<byte[]> source) {
        this.length = length;
        this.source = source;
    }

    public static LazyBytes of(byte[] bytes) {
        return new LazyBytes(bytes.length, () -> bytes);
    }

    public int length() {
        return length;
    }

    /** Returns the bytes. Shared: do not modify them. */
    public synchronized byte[] get() {
        byte[] bytes = source.get();
        source = () -> bytes;
        return bytes;
    }
}
