package dev.paxoskv.node.imports;

import dev.paxoskv.node.imports.JsonSource.Item;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the format of JSON Lines. {@code jq} makes such lines of the exports of Consul and etcd, but people also add fields
 * such as {@code version} to lines with text. Only PaxosKV's format has a last line, so lines that can be both wait for the
 * end of their export, and are rejected if it has that line.
 */
final class LineFormats {
    private static final int MOST_WAITING = 10_000;
    private static final int MOST_WAITING_CHARS = 16 << 20;
    private static final String AMBIGUOUS = "the values can be text or base64; add --format paxoskv, consul or etcd";

    /** Gets the lines in their order. */
    interface Receiver {
        void accept(Item item, ExportFormat format, long position) throws InvalidExportException;
    }

    private enum Reading {
        UNDECIDED,
        TEXT,
        BY_FIELDS
    }

    private record Line(Item item, long position) {}

    private final boolean partial;
    private final Receiver receiver;
    private final List<Line> waiting = new ArrayList<>();
    private long waitingChars;
    private Reading reading = Reading.UNDECIDED;

    /** With {@code partial}, the input may lack the last line. */
    LineFormats(boolean partial, Receiver receiver) {
        this.partial = partial;
        this.receiver = receiver;
    }

    void add(Item item, long position) throws InvalidExportException {
        if (reading != Reading.UNDECIDED || (waiting.isEmpty() && !ExportEntries.hasForeignField(item))) {
            pass(item, position);
            return;
        }
        waiting.add(new Line(item, position));
        item.fields()
                .properties()
                .forEach(field -> waitingChars +=
                        field.getKey().length() + field.getValue().asText().length());
        if (waiting.size() == 1 && !ExportEntries.mayBeEncoded(item)) {
            decide(Reading.TEXT);
        } else if (waiting.size() > MOST_WAITING || waitingChars > MOST_WAITING_CHARS) {
            if (!partial) {
                throw item.invalid(AMBIGUOUS);
            }
            decide(Reading.BY_FIELDS);
        }
    }

    /** Takes the last line of an export. Another export may follow. */
    void endOfExport(Item last) throws InvalidExportException {
        if (reading == Reading.BY_FIELDS || !waiting.isEmpty()) {
            throw last.invalid(AMBIGUOUS);
        }
        reading = Reading.UNDECIDED;
    }

    void endOfInput() throws InvalidExportException {
        decide(Reading.BY_FIELDS);
    }

    private void decide(Reading decided) throws InvalidExportException {
        reading = decided;
        for (Line line : waiting) {
            pass(line.item(), line.position());
        }
        waiting.clear();
        waitingChars = 0;
    }

    private void pass(Item item, long position) throws InvalidExportException {
        receiver.accept(
                item, reading == Reading.BY_FIELDS ? ExportEntries.formatOf(item) : ExportFormat.PAXOSKV, position);
    }
}
