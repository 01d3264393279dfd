package dev.paxoskv.node.cli.snapshot;

import dev.paxoskv.node.data.snapshot.Rope;
import dev.paxoskv.node.data.snapshot.SnapshotStream;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.FakeNode;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.replica.SnapshotHandle;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Runs {@code paxoskv snapshot} for one snapshot in a bucket. */
final class BucketCommands {
    static final String URL = "s3://backups/daily/one";

    private BucketCommands() {}

    /** Creates a snapshot with random values, which cannot be compressed. */
    static byte[] snapshot(int megabytes) {
        LocalKeyValueService store = new LocalKeyValueService();
        Random random = new Random(1);
        for (int i = 0; i < megabytes; i++) {
            byte[] value = new byte[1 << 20];
            random.nextBytes(value);
            store.write(Put.of(("key-" + i).getBytes(StandardCharsets.UTF_8), value))
                    .join();
        }
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (SnapshotHandle handle = store.snapshot().join()) {
            SnapshotStream stream = new SnapshotStream(handle);
            for (Rope part = stream.next(); part != null; part = stream.next()) {
                file.writeBytes(part.toArray());
            }
        }
        return file.toByteArray();
    }

    /** Saves the snapshot that a node sends. */
    static CommandLineRun save(FakeNode node, byte[] sent, String... options) {
        node.answering(200, "application/octet-stream", sent);
        return run("save", Stream.concat(Stream.of("--endpoints", node.url()), Stream.of(options)));
    }

    static CommandLineRun restore(Path data) {
        return run(
                "restore",
                Stream.of(
                        "--data-dir",
                        data.toString(),
                        "--name",
                        "n1",
                        "--peer",
                        "localhost:3000",
                        "--http",
                        "localhost:4000",
                        "--grpc",
                        "localhost:5000"));
    }

    static CommandLineRun status() {
        return run("status", Stream.empty());
    }

    static CommandLineRun delete() {
        return run("delete", Stream.empty());
    }

    private static CommandLineRun run(String command, Stream<String> options) {
        return CommandLineRun.of(Stream.concat(List.of("snapshot", command, URL).stream(), options)
                .toArray(String[]::new));
    }
}
