package dev.paxoskv.node.fuzzing;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The class that Jazzer calls, with the parsers that the property {@code fuzz.parser} selects. The first byte of an
 * input selects one of them, and this parser gets the other bytes. It may only accept or reject them, and must not need
 * much more memory than the input has.
 */
public final class JazzerTarget {
    /** The memory that a parser may allocate for any input, and for each byte of it. */
    private static final long FIXED_MEMORY = 64 << 20;

    private static final long MEMORY_PER_BYTE = 1024;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final List<FuzzTarget> PARSERS = FuzzTargets.named(System.getProperty("fuzz.parser", ""));

    private JazzerTarget() {}

    /** Writes the valid inputs into the directory in the property {@code fuzz.corpus}. Jazzer begins with them. */
    public static void fuzzerInitialize() throws IOException {
        Path corpus = Files.createDirectories(Path.of(System.getProperty("fuzz.corpus")));
        for (int parser = 0; parser < PARSERS.size(); parser++) {
            int number = 0;
            for (byte[] sample : PARSERS.get(parser).samples()) {
                ByteBuffer input = ByteBuffer.allocate(1 + sample.length);
                input.put((byte) parser).put(sample);
                Files.write(corpus.resolve("sample-" + parser + "-" + number++), input.array());
            }
        }
    }

    /**
     * Tests a parser.
     *
     * @throws AssertionError with the input, if the parser fails
     */
    public static void fuzzerTestOneInput(byte[] input) {
        if (input.length > 0) {
            FuzzTarget parser = PARSERS.get(Byte.toUnsignedInt(input[0]) % PARSERS.size());
            test(parser, Arrays.copyOfRange(input, 1, input.length));
        }
    }

    static void test(FuzzTarget parser, byte[] input) {
        long limit = FIXED_MEMORY + MEMORY_PER_BYTE * input.length;
        long allocated = memoryFor(parser, input);
        if (allocated > limit) {
            // This time, the parser loads no classes, which needs much memory in Jazzer.
            allocated = memoryFor(parser, input);
        }
        if (allocated > limit) {
            throw failure(parser, "allocates " + allocated + " bytes", input, null);
        }
    }

    /** Parses an input, and returns the number of bytes that this allocates. */
    private static long memoryFor(FuzzTarget parser, byte[] input) {
        long before = THREADS.getCurrentThreadAllocatedBytes();
        try {
            parser.parser().parse(input.clone());
        } catch (Exception | StackOverflowError | OutOfMemoryError | AssertionError thrown) {
            if (parser.rejections().stream().noneMatch(type -> type.isInstance(thrown))) {
                throw failure(parser, "fails", input, thrown);
            }
        }
        return THREADS.getCurrentThreadAllocatedBytes() - before;
    }

    private static AssertionError failure(FuzzTarget parser, String how, byte[] input, @Nullable Throwable cause) {
        return new AssertionError(
                "the parser \"" + parser.name() + "\" " + how + " for this input of " + input.length
                        + " bytes (base64): " + Base64.getEncoder().encodeToString(input),
                cause);
    }
}
