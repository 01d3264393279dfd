package dev.paxoskv.node.tools.backup.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The only file that changes. It extends the window while a cluster is idle, and reveals the loss of the newest segments.
 * It is written before the first snapshot. {@link Heads} stores it.
 *
 * @param slot a slot up to which the log was stored
 * @param millis a time before which no later slot was acknowledged
 */
record Head(long slot, long millis) {
    static final String NAME = "head";
    static final Head NONE = new Head(-1, 0);
    static final String LOST = "the file head is missing or damaged, so the newest segments may be lost too";

    private static final Pattern LINE = Pattern.compile("(\\d{1,18}) (\\d{1,18}) \\p{XDigit}+\n");

    byte[] encode() {
        String numbers = slot + " " + millis;
        CRC32C checksum = new CRC32C();
        checksum.update(numbers.getBytes(UTF_8));
        return (numbers + " " + Long.toHexString(checksum.getValue()) + "\n").getBytes(UTF_8);
    }

    /** Returns {@link #NONE} for a damaged file. */
    static Head decode(byte[] file) {
        Matcher line = LINE.matcher(new String(file, UTF_8));
        if (!line.matches()) {
            return NONE;
        }
        Head head = new Head(Long.parseLong(line.group(1)), Long.parseLong(line.group(2)));
        return Arrays.equals(head.encode(), file) ? head : NONE;
    }
}
