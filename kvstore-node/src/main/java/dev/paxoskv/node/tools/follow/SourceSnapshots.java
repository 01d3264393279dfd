package dev.paxoskv.node.tools.follow;

import dev.paxoskv.etcd.MaintenanceGrpc;
import dev.paxoskv.etcd.StatusRequest;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshot;
import dev.paxoskv.node.platform.host.Volume;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.tools.etcd.StoreMember;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Downloads snapshots of etcd into temporary files, and knows how long etcd deserves a rest from that. Used by one thread. */
final class SourceSnapshots {
    /** A download is followed by a rest of this many times its duration. */
    private static final int REST = 4;

    private static final long SHORTEST_REST_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Source source;
    private final Path directory;
    private long restEnd = System.nanoTime();
    private AuthState users = AuthState.INITIAL;

    SourceSnapshots(Source source, Path directory) {
        this.source = source;
        this.directory = directory;
    }

    boolean isResting() {
        return System.nanoTime() - restEnd < 0;
    }

    /** Returns a snapshot with all that etcd has committed so far. The caller closes it. */
    EtcdSnapshot download() throws IOException {
        StoreMember member = source.atCurrentMember(current -> current);
        long size = member.call(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance())
                .getDbSize();
        // etcd may need the same disk
        if (new Volume(Files.createDirectories(directory)).freeBytes() / 2 < size) {
            throw new IOException(directory + " needs " + 2 * size + " free bytes");
        }
        long start = System.nanoTime();
        try (BufferedInputStream in = new BufferedInputStream(member.downloadSnapshot())) {
            return rememberUsers(EtcdSnapshot.copyOf(in, directory));
        } catch (UncheckedIOException e) {
            throw new IOException("cannot write to " + directory + ": " + e.getMessage(), e);
        } finally {
            long end = System.nanoTime();
            restEnd = end + Math.max(SHORTEST_REST_NANOS, REST * (end - start));
        }
    }

    private EtcdSnapshot rememberUsers(EtcdSnapshot snapshot) throws IOException {
        try {
            users = snapshot.users();
            return snapshot;
        } catch (IOException | RuntimeException e) {
            snapshot.close();
            throw e;
        }
    }

    /** The users of the last snapshot. They stay, so that a failure of the cluster costs etcd no further one. */
    AuthState users() {
        return users;
    }

    /** Describes a failure to store or to read a snapshot. */
    static FollowException failure(Exception cause) {
        return new FollowException(
                Kind.FAILED,
                "cannot use a snapshot of etcd: "
                        + (cause instanceof IOException io
                                ? Causes.of(io) + ". Choose another --work-dir"
                                : cause.getMessage()));
    }
}
