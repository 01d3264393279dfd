package dev.paxoskv.node.tools.backup.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.paxoskv.node.data.snapshot.SnapshotException;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import org.apache.commons.io.input.ProxyInputStream;

/** The content of a compressed file, which is recognized by its first bytes. Damage is a {@link SnapshotException}. */
public final class Unpacked extends InputStream {
    private static final int BUFFER_BYTES = 256 << 10;
    private static final int TAR_MARK_AT = 257;
    private static final int MOST_IGNORED_ENTRIES = 100;
    private static final String GZIP = "1f8b";
    private static final String ZIP = "504b0304";

    /** The tools for other formats, by the first bytes of their files. */
    private static final Map<String, String> TOOLS =
            Map.of("28b52ffd", "zstd", "fd377a585a00", "xz", "425a68", "bzip2", "04224d18", "lz4");

    private final InputStream content;
    private boolean ended;

    private Unpacked(InputStream content) {
        this.content = content;
    }

    /** Returns the content of gzip or of a zip archive with one file, and other data unchanged. */
    public static BufferedInputStream of(InputStream file) throws IOException {
        BufferedInputStream in = buffered(file);
        byte[] start = peek(in);
        try {
            if (begins(start, GZIP)) {
                return buffered(gunzip(in, BUFFER_BYTES));
            }
            if (begins(start, ZIP)) {
                ZipInputStream zip = new ZipInputStream(in, ISO_8859_1);
                if (!nextFile(zip)) {
                    throw new SnapshotException("the zip archive contains no file");
                }
                return buffered(new Unpacked(zip));
            }
        } catch (ZipException | EOFException e) {
            throw damaged(e);
        }
        rejectOtherFormats(start);
        return in;
    }

    /** Returns at most so many bytes of the content of a small file, which is gzip or not compressed. */
    static byte[] content(byte[] file, int mostBytes) throws IOException {
        if (!begins(file, GZIP)) {
            return file;
        }
        try (InputStream in = gunzip(new ByteArrayInputStream(file), Math.min(file.length, BUFFER_BYTES))) {
            return in.readNBytes(mostBytes);
        }
    }

    private static InputStream gunzip(InputStream in, int bufferBytes) throws IOException {
        try {
            return new Unpacked(new GZIPInputStream(new NeverDrained(in), bufferBytes));
        } catch (ZipException | EOFException e) {
            throw damaged(e);
        }
    }

    /** Whether this is a zip archive. The bytes stay unread. */
    public static boolean isZip(BufferedInputStream in) throws IOException {
        return begins(peek(in), ZIP);
    }

    public static BufferedInputStream buffered(InputStream in) {
        return in instanceof BufferedInputStream same ? same : new BufferedInputStream(in, BUFFER_BYTES);
    }

    private static byte[] peek(BufferedInputStream in) throws IOException {
        in.mark(2 * TAR_MARK_AT);
        byte[] start = in.readNBytes(2 * TAR_MARK_AT);
        in.reset();
        return start;
    }

    private static boolean begins(byte[] start, String hex) {
        return HexFormat.of()
                .formatHex(start, 0, Math.min(start.length, hex.length() / 2))
                .equals(hex);
    }

    private static void rejectOtherFormats(byte[] start) {
        TOOLS.forEach((hex, tool) -> {
            if (begins(start, hex)) {
                throw new SnapshotException(
                        "it is compressed with " + tool + "; unpack it first, or pass <(" + tool + " -dc FILE)");
            }
        });
        // a snapshot can contain the mark too, but begins with a zero
        if (new String(start, ISO_8859_1).startsWith("ustar", TAR_MARK_AT) && start[0] != 0) {
            throw new SnapshotException("it is a tar archive; unpack it first, or pass <(tar -xOf FILE NAME)");
        }
    }

    private static boolean nextFile(ZipInputStream zip) throws IOException {
        for (int ignored = 0; ignored < MOST_IGNORED_ENTRIES; ignored++) {
            ZipEntry entry;
            try {
                entry = zip.getNextEntry();
            } catch (IllegalArgumentException invalidName) {
                throw damaged(invalidName);
            }
            if (entry == null || !(entry.isDirectory() || entry.getName().startsWith("__MACOSX/"))) {
                return entry != null;
            }
            if (zip.skip(BUFFER_BYTES) == BUFFER_BYTES) {
                break;
            }
        }
        throw severalFiles();
    }

    private static SnapshotException severalFiles() {
        return new SnapshotException(
                "the zip archive contains several files; unpack the snapshot first, or pass <(unzip -p FILE NAME)");
    }

    private static SnapshotException damaged(Exception cause) {
        String reason = cause instanceof EOFException ? "it is truncated" : cause.getMessage();
        return new SnapshotException("cannot unpack the compressed file: " + reason + ". Use another copy", cause);
    }

    @Override
    public int read() throws IOException {
        byte[] single = new byte[1];
        return read(single, 0, 1) < 0 ? -1 : single[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        try {
            int count = ended ? -1 : content.read(into, offset, length);
            if (count < 0 && !ended && content instanceof ZipInputStream zip && nextFile(zip)) {
                throw severalFiles();
            }
            ended = count < 0;
            return count;
        } catch (ZipException | EOFException e) {
            throw damaged(e);
        }
    }

    @Override
    public void close() throws IOException {
        content.close();
    }

    /** Some releases of Java look for a further member of a gzip file only if bytes are available without waiting. */
    private static final class NeverDrained extends ProxyInputStream {
        NeverDrained(InputStream in) {
            super(in);
        }

        @Override
        public int available() {
            return 1;
        }

        /** A broken connection must not look like a truncated file. */
        @Override
        protected void handleIOException(IOException failure) throws IOException {
            throw failure instanceof EOFException ? new IOException(failure.getMessage(), failure) : failure;
        }
    }
}
