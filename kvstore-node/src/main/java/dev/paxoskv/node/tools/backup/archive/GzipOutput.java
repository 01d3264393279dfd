package dev.paxoskv.node.tools.backup.archive;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * Compresses to the gzip format. Each mebibyte becomes a <em>member</em> of its own, so that several processors share the
 * work, and the writer continues meanwhile. Closing completes the data, and leaves the target open. Used by one thread.
 *
 * <p>zlib is in every JDK and in the executable. A faster library would have to be unpacked and loaded at run time, which
 * fails in some containers, and a backup must be readable everywhere.
 */
public final class GzipOutput extends OutputStream {
    static final int MEMBER_BYTES = 1 << 20;

    private static final int SAMPLE_BYTES = 16 << 10;
    private static final int BUFFER_BYTES = 64 << 10;

    /** Each thread holds about two members in memory. */
    private static final int MOST_THREADS = 8;

    private final OutputStream target;
    private final int threads = Math.min(Runtime.getRuntime().availableProcessors(), MOST_THREADS);
    private final Queue<CompletableFuture<byte[]>> members = new ArrayDeque<>();
    private byte[] plain = new byte[MEMBER_BYTES];
    private int length;

    public GzipOutput(OutputStream target) {
        this.target = target;
    }

    /** Returns a small file in the gzip format, or unchanged if that is not shorter. */
    static byte[] ifShorter(byte[] file) {
        byte[] compressed = member(file, file.length);
        return compressed.length < file.length ? compressed : file;
    }

    /** zlib is slowest for data that it cannot shorten, such as encrypted values. A sample shows whether to try. */
    private static byte[] member(byte[] bytes, int length) {
        boolean isDense = length > 4 * SAMPLE_BYTES
                && deflate(bytes, length / 2, SAMPLE_BYTES, Deflater.BEST_SPEED).length > SAMPLE_BYTES * 19 / 20;
        return deflate(bytes, 0, length, isDense ? Deflater.NO_COMPRESSION : Deflater.BEST_SPEED);
    }

    private static byte[] deflate(byte[] bytes, int from, int length, int level) {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream(length / 4);
        try (OutputStream member = new Member(compressed, Math.clamp(length, 1, BUFFER_BYTES), level)) {
            member.write(bytes, from, length);
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory does not fail", e);
        }
        return compressed.toByteArray();
    }

    @Override
    public void write(int single) throws IOException {
        write(new byte[] {(byte) single}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
        Objects.checkFromIndexSize(offset, count, bytes.length);
        for (int done = 0; done < count; ) {
            if (length == MEMBER_BYTES) {
                endMember(threads - 1);
            }
            int part = Math.min(count - done, MEMBER_BYTES - length);
            System.arraycopy(bytes, offset + done, plain, length, part);
            length += part;
            done += part;
        }
    }

    /** Starts to compress the collected bytes, when at most so many earlier members are unwritten. */
    private void endMember(int mostUnwritten) throws IOException {
        writeMembers(mostUnwritten);
        byte[] full = plain;
        int size = length;
        members.add(CompletableFuture.supplyAsync(
                () -> member(full, size),
                task -> Thread.ofPlatform().name("gzip").daemon().start(task)));
        plain = new byte[MEMBER_BYTES];
        length = 0;
    }

    private void writeMembers(int mostUnwritten) throws IOException {
        while (members.size() > mostUnwritten) {
            target.write(members.remove().join());
        }
    }

    @Override
    public void close() throws IOException {
        if (length > 0) {
            endMember(threads);
        }
        writeMembers(0);
    }

    private static final class Member extends GZIPOutputStream {
        Member(OutputStream out, int bufferBytes, int level) throws IOException {
            super(out, bufferBytes);
            def.setLevel(level);
        }
    }
}
