package dev.paxoskv.node.aging;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.NodeProcess;
import dev.paxoskv.node.cluster.TestCluster;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Dumps the live objects of a native executable, which {@code jcmd} cannot inspect. */
final class HeapDump {
    /** The last record of the format HPROF has this tag, a time of four bytes, and a length of zero. */
    private static final int END_TAG = 0x2C;

    private static final int END_BYTES = 9;

    private HeapDump() {}

    /** Replaces the file with a new dump, and returns its size. */
    static long write(NodeProcess node, Path file) throws IOException {
        node.signal("USR1");
        Await.until("the heap dump " + file + " is complete", TestCluster.PATIENCE, () -> moveIfComplete(node, file));
        return Files.size(file);
    }

    /** The node writes to its working directory, which is that of this process. */
    private static boolean moveIfComplete(NodeProcess node, Path file) {
        try (DirectoryStream<Path> dumps =
                Files.newDirectoryStream(Path.of("."), "svm-heapdump-" + node.pid() + "-*")) {
            for (Path dump : dumps) {
                if (isComplete(dump)) {
                    Files.move(dump, file, StandardCopyOption.REPLACE_EXISTING);
                    return true;
                }
            }
            return false;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static boolean isComplete(Path dump) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(dump.toFile(), "r")) {
            if (file.length() < END_BYTES) {
                return false;
            }
            file.seek(file.length() - END_BYTES);
            return file.read() == END_TAG && (int) file.readLong() == 0;
        }
    }
}
