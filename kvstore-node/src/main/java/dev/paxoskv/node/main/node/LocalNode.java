package dev.paxoskv.node.main.node;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A node of a local cluster.
 *
 * @param index its index, from 0
 * @param handle its process
 * @param child the same, if this command has started it
 * @param log the file with its output
 */
record LocalNode(int index, ProcessHandle handle, @Nullable Process child, Path log) {
    private static final int PEER_PORT = 3000;
    private static final int HTTP_PORT = 4000;
    private static final int GRPC_PORT = 5000;

    static String peerAddress(int index) {
        return "localhost:" + (PEER_PORT + index);
    }

    static String httpAddress(int index) {
        return "localhost:" + (HTTP_PORT + index);
    }

    static String grpcAddress(int index) {
        return "localhost:" + (GRPC_PORT + index);
    }

    /** Describes the end of the process, and waits for it. Only the command that has started it knows the exit code. */
    String end() {
        return "node " + name()
                + (child == null
                        ? " has ended"
                        : " ended with exit code " + child.onExit().join().exitValue());
    }

    /** Waits for the end of the process, and returns whether its exit code is known to be 0. */
    boolean hasSucceeded() {
        return child != null && child.onExit().join().exitValue() == 0;
    }

    String name() {
        return "n" + (index + 1);
    }
}
