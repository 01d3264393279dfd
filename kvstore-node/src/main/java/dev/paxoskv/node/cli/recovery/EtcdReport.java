package dev.paxoskv.node.cli.recovery;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.TextTable;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSummary;
import dev.paxoskv.node.platform.input.Sizes;

/**
 * The report that a command prints about an etcd snapshot.
 *
 * @param snapshot the snapshot
 */
public record EtcdReport(EtcdSummary snapshot) {

    public void print(Console console, Output output) {
        output.print(console, table(), () -> json(snapshot));
    }

    public TextTable table() {
        TextTable table = new TextTable(
                "FORMAT", "REVISION", "COMPACTED", "VERSIONS", "LEASES", "USERS", "ROLES", "LOGIN", "SIZE", "SHA-256");
        String sha256 = snapshot.sha256();
        table.add(
                "etcd",
                Long.toString(snapshot.revision()),
                Long.toString(snapshot.compactRevision()),
                Long.toString(snapshot.versions()),
                Long.toString(snapshot.leases()),
                Long.toString(snapshot.users()),
                Long.toString(snapshot.roles()),
                snapshot.loginRequired() ? "required" : "no",
                Sizes.text(snapshot.bytes()),
                sha256 == null ? "none" : sha256.substring(0, 16) + "...");
        return table;
    }

    /** The object that programs get; 64-bit numbers as text. */
    public static ObjectNode json(EtcdSummary snapshot) {
        return OutputJson.object()
                .put("format", "etcd")
                .put("revision", Long.toString(snapshot.revision()))
                .put("compact_revision", Long.toString(snapshot.compactRevision()))
                .put("versions", Long.toString(snapshot.versions()))
                .put("leases", Long.toString(snapshot.leases()))
                .put("users", Long.toString(snapshot.users()))
                .put("roles", Long.toString(snapshot.roles()))
                .put("auth_enabled", snapshot.loginRequired())
                .put("size_bytes", Long.toString(snapshot.bytes()))
                .put("sha256", snapshot.sha256());
    }

    /** Returns a line if clients must log in to the restored cluster, otherwise an empty string. */
    static String login(EtcdSummary snapshot) {
        return snapshot.loginRequired()
                ? "Authentication is enabled, as in etcd. Log in with etcd's users and passwords.\n"
                : "";
    }
}
