package dev.paxoskv.node.platform.executable;

import org.graalvm.nativeimage.c.function.CFunction;

/** Functions of the GNU C library. */
final class CLibrary {
    static final int STDOUT = 1;
    static final int STDERR = 2;
    static final int M_ARENA_MAX = -8;

    private CLibrary() {}

    @CFunction
    static native int isatty(int descriptor);

    @CFunction
    static native int dup2(int descriptor, int copy);

    @CFunction
    static native int mallopt(int option, int value);

    /** Returns freed memory to the system. */
    @CFunction("malloc_trim")
    static native int mallocTrim(long keptBytes);
}
