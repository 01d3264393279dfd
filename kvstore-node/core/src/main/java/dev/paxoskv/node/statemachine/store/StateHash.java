package dev.paxoskv.node.statemachine.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * A 64-bit hash over a sequence of numbers and byte strings, the same on every machine, to compare replicas. It detects
 * errors, but not attacks. Each step multiplies and folds, like MurmurHash3's finalizer.
 */
public final class StateHash {

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private long hash;

    public StateHash(long seed) {
        hash = seed;
    }

    public StateHash add(long number) {
        hash = mix(hash, number);
        return this;
    }

    private static long mix(long hash, long number) {
        long mixed = (hash ^ number) * 0x9E3779B97F4A7C15L;
        mixed = (mixed ^ (mixed >>> 32)) * 0xD6E8FEB86659FD93L;
        return mixed ^ (mixed >>> 29);
    }

    public StateHash add(byte[] bytes) {
        long mixed = mix(hash, bytes.length); // stays in a register, unlike the field
        int i = 0;
        for (; i <= bytes.length - Long.BYTES; i += Long.BYTES) {
            mixed = mix(mixed, (long) LONGS.get(bytes, i));
        }
        hash = mixed;
        if (i < bytes.length) {
            long tail = 0;
            for (int shift = 0; i < bytes.length; i++, shift += Byte.SIZE) {
                tail |= (bytes[i] & 0xffL) << shift;
            }
            add(tail);
        }
        return this;
    }

    public StateHash add(byte[] key, Version version) {
        return add(key).add(version.modRevision())
                .add(version.subRevision())
                .add(version.createRevision())
                .add(version.version())
                .add(version.lease())
                .add(version.value());
    }

    public void reset(long value) {
        hash = value;
    }

    public long value() {
        return hash;
    }
}
