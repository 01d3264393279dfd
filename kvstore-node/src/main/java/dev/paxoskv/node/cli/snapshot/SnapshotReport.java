package dev.paxoskv.node.cli.snapshot;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.internal.wire.CommandWire;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.TextTable;
import dev.paxoskv.node.data.snapshot.SnapshotFile;
import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.platform.input.Sizes;
import dev.paxoskv.node.platform.input.Times;
import dev.paxoskv.node.tools.backup.encryption.Encryption;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * Describes a verified snapshot.
 *
 * @param snapshot the snapshot
 */
public record SnapshotReport(SnapshotFile.Verified snapshot, Encryption encryption) {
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
                Sizes.text(snapshot.bytes()),
                raw ? Instant.ofEpochMilli(header.takenMillis()).toString() : Times.local(header.takenMillis()),
                snapshot.sha256().substring(0, 16) + "...");
        if (!raw) { // scripts may count its columns
            table.derive("ENCRYPTION", "CLUSTER", _ -> encryption.text());
        }
        return table;
    }

    /** Returns the JSON object; 64-bit numbers are strings. */
    ObjectNode json() {
        SnapshotHeader header = snapshot.header();
        List<CommandWire.SnapshotMember> members = header.latestConfiguration().members().stream()
                .map(member -> new CommandWire.SnapshotMember(
                        member.id().toString(),
                        member.name(),
                        member.role().name().toLowerCase(Locale.ROOT)))
                .toList();
        ObjectNode json = CommandWire.tree(new CommandWire.Snapshot(
                header.genesis().cluster().toString(),
                header.slot(),
                header.revision(),
                header.compactRevision(),
                header.liveEntries(),
                header.historyEntries(),
                snapshot.bytes(),
                Instant.ofEpochMilli(header.takenMillis()),
                header.latestConfiguration().epoch(),
                header.featureLevel(),
                snapshot.sha256(),
                members));
        return withEncryption(json.put("format_version", header.format().number()), encryption);
    }

    /** Adds the fields that say whether a backup is encrypted. */
    public static ObjectNode withEncryption(ObjectNode json, Encryption encryption) {
        json.put("encrypted", encryption.encrypted());
        return encryption.keyId() == null ? json : json.put("key_id", encryption.keyId());
    }
}
