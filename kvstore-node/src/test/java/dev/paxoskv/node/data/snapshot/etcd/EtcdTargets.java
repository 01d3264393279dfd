package dev.paxoskv.node.data.snapshot.etcd;

import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.fuzzing.FuzzTarget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** Fuzz targets for snapshots of etcd, without the checksum at their end. */
public final class EtcdTargets {
    private static final int SHA256_BYTES = 32;

    private EtcdTargets() {}

    /** Returns all targets. */
    public static List<FuzzTarget> all() {
        try {
            byte[] snapshot = EtcdSnapshots.bytes();
            Path file = Files.createTempFile("fuzzed", ".db");
            file.toFile().deleteOnExit();
            return List.of(new FuzzTarget(
                    "etcd snapshot",
                    List.of(Arrays.copyOf(snapshot, snapshot.length - SHA256_BYTES)),
                    Set.of(SnapshotException.class),
                    input -> EtcdSnapshots.check(Files.write(file, input))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
