package dev.paxoskv.node.data.snapshot.etcd;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.zip.GZIPInputStream;

/** Snapshots that etcd 3.5, 3.6 and 3.7 have saved. {@code etcd-snapshot.sh} shows what they contain. */
public final class EtcdSnapshots {
    private EtcdSnapshots() {}

    /** Returns the content of the snapshot of the newest version. */
    public static byte[] bytes() throws IOException {
        return bytes("3.7");
    }

    private static byte[] bytes(String version) throws IOException {
        String name = "/etcd-" + version + "-snapshot.db.gz";
        try (InputStream in = Objects.requireNonNull(EtcdSnapshots.class.getResourceAsStream(name), name);
                GZIPInputStream unpacked = new GZIPInputStream(in)) {
            return unpacked.readAllBytes();
        }
    }

    public static EtcdSummary check(Path file) throws IOException {
        try (EtcdSnapshot snapshot = EtcdSnapshot.open(file)) {
            return snapshot.check();
        }
    }

    static boolean isOne(Path file) throws IOException {
        try (BufferedInputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            return EtcdSnapshot.isOne(in);
        }
    }

    /** Writes the snapshot of the newest version into a directory. */
    public static Path in(Path directory) throws IOException {
        return in(directory, "3.7");
    }

    /** Writes the snapshot of a version into a directory. */
    public static Path in(Path directory, String version) throws IOException {
        return Files.write(directory.resolve("etcd.db"), bytes(version));
    }
}
