package dev.paxoskv.node.cli.keys;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.model.Entry;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Writes the JSON Lines that {@code paxoskv import} reads. Its failures are {@link UncheckedIOException}s. */
final class ExportWriter {
    private static final Pattern LAST_LINE = Pattern.compile("\\{\"end\":true,\"keys\":\\d+}\\s*\\z");
    private static final int TAIL_BYTES = 64;

    private final OutputStream out;
    private final boolean skipLeased;
    private long exported;
    private long leased;

    ExportWriter(OutputStream out, boolean skipLeased) {
        this.out = out;
        this.skipLeased = skipLeased;
    }

    /** Returns whether a regular file has no content, or ends like an export. */
    static boolean isEmptyOrExport(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(Math.max(0, Files.size(file) - TAIL_BYTES));
            String tail = new String(in.readNBytes(TAIL_BYTES), StandardCharsets.ISO_8859_1);
            return tail.isEmpty() || LAST_LINE.matcher(tail).find();
        }
    }

    /** Returns whether to continue. */
    boolean add(Entry item) {
        leased += item.lease() == null ? 0 : 1;
        if (item.lease() == null || !skipLeased) {
            write(entry(item));
            exported++;
        }
        return !hasFailed();
    }

    long exported() {
        return exported;
    }

    /** Writes the last line, and reports skipped keys. */
    void finish(Console console) {
        if (hasFailed()) {
            return; // the missing last line shows that the export is not complete
        }
        write(OutputJson.object().put("end", true).put("keys", exported));
        if (skipLeased && leased > 0) {
            console.err().println("skipped " + leased + " keys with a lease");
        }
    }

    /** Streams that print remember failures instead of throwing exceptions. */
    private boolean hasFailed() {
        return out instanceof PrintStream printed && printed.checkError();
    }

    private static ObjectNode entry(Entry item) {
        ObjectNode entry = OutputJson.object();
        OutputJson.putBytes(entry, "key", item.key());
        OutputJson.putBytes(entry, "value", item.value());
        if (item.lease() != null) {
            entry.put("lease", item.lease());
        }
        return entry;
    }

    private void write(ObjectNode line) {
        try {
            out.write((OutputJson.print(line) + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
