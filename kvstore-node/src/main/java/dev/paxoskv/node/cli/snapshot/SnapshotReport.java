package dev.paxoskv.node.cli.snapshot;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.Json;
import dev.paxoskv.node.cli.console.Console;
import dev.paxoskv.node.cli.console.Output;
import dev.paxoskv.node.cli.console.TextTable;
import dev.paxoskv.node.input.Times;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.snapshot.SnapshotFile;
import dev.paxoskv.node.snapshot.SnapshotHeader;
import java.time.Instant;
import java.util.Locale;

/**
 * Describes a verified snapshot.
 *
 * @param snapshot the snapshot
 */
public record SnapshotReport(SnapshotFile.Verified snapshot) {
    private static final long KIBI = 1024;

    /** Prints a table of one row, or a JSON object. */
    public void print(Console console, Output output) {
        output.print(console, table(output.isRaw()), this::json);
    }

    /** The raw format is for scripts, so it has UTC like JSON. */
    private TextTable table(boolean raw) {
        SnapshotHeader header = snapshot.header();
        TextTable table = new TextTable(
                "CLUSTER", "LOG INDEX", "REVISION", "COMPACTED", "KEYS", "OLD VERSIONS", "SIZE", "TAKEN", "SHA-256");
        table.add(
                header.genesis().cluster().toString(),
                Long.toString(header.slot()),
                Long.toString(header.revision()),
                Long.toString(header.compactRevision()),
                Long.toString(header.liveEntries()),
                Long.toString(header.historyEntries()),
                size(snapshot.bytes()),
                raw ? Instant.ofEpochMilli(header.takenMillis()).toString() : Times.local(header.takenMillis()),
                snapshot.sha256().substring(0, 16) + "...");
        return table;
    }

    /** Returns the JSON object; 64-bit numbers are strings. */
    ObjectNode json() {
        SnapshotHeader header = snapshot.header();
        ObjectNode json = Json.object();
        json.put("cluster_id", header.genesis().cluster().toString())
                .put("log_index", Long.toString(header.slot()))
                .put("slot", Long.toString(header.slot())) // a deprecated alias
                .put("revision", Long.toString(header.revision()))
                .put("compact_revision", Long.toString(header.compactRevision()))
                .put("keys", Long.toString(header.liveEntries()))
                .put("old_versions", Long.toString(header.historyEntries()))
                .put("size_bytes", Long.toString(snapshot.bytes()))
                .put("taken", Instant.ofEpochMilli(header.takenMillis()).toString())
                .put("config_epoch", Long.toString(header.latestConfiguration().epoch()))
                .put("feature_level", header.featureLevel())
                .put("sha256", snapshot.sha256());
        ArrayNode members = json.putArray("members");
        for (Member member : header.latestConfiguration().members()) {
            members.addObject()
                    .put("member_id", member.id().toString())
                    .put("name", member.name())
                    .put("role", member.role().name().toLowerCase(Locale.ROOT));
        }
        return json;
    }

    /** Returns a readable size in bytes. */
    public static String size(long bytes) {
        if (bytes < KIBI) {
            return bytes + " B";
        }
        double shown = bytes;
        int unit = -1;
        while (shown >= KIBI && unit < 3) {
            shown /= KIBI;
            unit++;
        }
        return String.format(Locale.ROOT, "%.1f %s", shown, new String[] {"KiB", "MiB", "GiB", "TiB"}[unit]);
    }
}
