package dev.paxoskv.node.cli.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.OutputFile;
import dev.paxoskv.node.tools.backup.archive.SnapshotOutput;
import dev.paxoskv.node.tools.backup.encryption.KeyRing;
import dev.paxoskv.node.tools.backup.location.SnapshotLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv snapshot keygen FILE}: creates a key file, or adds a key to one. It never drops a key. */
@Command(name = "keygen", description = "Create or rotate the key that encrypts snapshots and archives.", footer = """
                The last key in the file encrypts, and all keys in it decrypt. The file is an identity file of the \
                encryption tool 'age'.

                JSON fields: file, key_id.

                Examples:
                  paxoskv snapshot keygen backup.keys
                  paxoskv snapshot keygen backup.keys --rotate
                """)
@SuppressWarnings("unused") // picocli reads the fields of the options
final class SnapshotKeygenCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "FILE",
            description = "The key file, or - for standard output. Only the current user can read a new file.")
    private @Nullable OutputFile file;

    @Option(names = "--rotate", description = "Add a new key to an existing FILE.")
    private boolean rotate;

    @Mixin
    private Output output = new Output();

    @Override
    public Integer call() {
        OutputFile target = Objects.requireNonNull(file, "picocli sets it");
        try {
            String id = addKey(target).lastId();
            output.print(
                    target.forResult(),
                    "added key " + id + " to " + target
                            + ". Keep a copy of this file in a safe place: a restore is impossible without it",
                    id,
                    () -> OutputJson.object().put("file", target.toString()).put("key_id", id));
            return ExitCode.OK;
        } catch (IOException e) {
            throw target.failure(e);
        }
    }

    private KeyRing addKey(OutputFile target) throws IOException {
        SnapshotLocation location = target.location();
        if (rotate && location.isStream()) {
            throw new CommandFailure(ExitCode.USAGE, "--rotate needs a regular file, not " + target);
        }
        try (SnapshotOutput out = location.write(false)) {
            if (!rotate && !location.isStream() && location.exists()) {
                throw new CommandFailure(ExitCode.ERROR, target + " exists; use --rotate to add a key to it");
            }
            Path rotated = rotate ? location.path().orElseThrow().toRealPath() : null;
            KeyRing keys = (rotated == null ? KeyRing.NONE : KeyRing.read(rotated)).withNewKey(Instant.now());
            out.restart();
            out.write(keys.text().getBytes(UTF_8));
            complete(out, rotated);
            return keys;
        }
    }

    /** An archiver that runs as another user must still be able to read a rotated file. */
    private static void complete(SnapshotOutput out, @Nullable Path rotated) throws IOException {
        PosixFileAttributeView access =
                rotated == null ? null : Files.getFileAttributeView(rotated, PosixFileAttributeView.class);
        if (access == null) {
            out.complete(null);
            return;
        }
        PosixFileAttributes before = access.readAttributes();
        out.complete(null);
        access.setOwner(before.owner());
        access.setGroup(before.group());
        access.setPermissions(before.permissions());
    }
}
