package dev.paxoskv.node.tools.follow;

import dev.paxoskv.etcd.WatchCreateRequest;
import dev.paxoskv.etcd.WatchRequest;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.etcd.StoreMember;
import dev.paxoskv.node.tools.etcd.WatchConnection;
import io.grpc.Status;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The revisions of a watch on all keys of etcd, of which only one is in memory. Used by one thread, and not after a failure. */
final class RevisionFeed implements AutoCloseable {

    private final StoreMember member;
    private final long first;
    private final WatchConnection connection;
    private final RevisionDecoder decoder;

    RevisionFeed(
            Source source,
            StoreMember member,
            long first,
            EventLoopGroup threads,
            Duration silence,
            Path workDirectory) {
        this.member = member;
        this.first = first;
        // Without "fragment": etcd needs time that is quadratic in the events to cut a large deletion into fragments.
        WatchRequest request = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(Store.ZERO)
                        .setRangeEnd(Store.ZERO)
                        .setStartRevision(first))
                .build();
        connection = new WatchConnection(member, request, threads, silence, workDirectory);
        decoder = new RevisionDecoder(connection::next, header -> source.identify(member, header));
    }

    /** Returns whether etcd has begun to send something that {@link #next} has not returned. */
    boolean hasMore() {
        return decoder.hasMore() || connection.hasBytes();
    }

    /** Ends the watch in etcd if its bytes have found no room here, and returns whether it did. */
    boolean hangUpIfOverflowed() {
        boolean overflowed = connection.hasOverflowed();
        if (overflowed) {
            connection.hangUp();
        }
        return overflowed;
    }

    /** Waits for the next revision. Returns null for a message without events, such as the first one. */
    @Nullable Revision next() {
        try {
            return decoder.next();
        } catch (RevisionDecoder.Canceled end) {
            throw member.failure(statusOf(end));
        } catch (IOException malformed) {
            throw member.failure(Status.INTERNAL.withCause(malformed));
        }
    }

    /** A compaction is not final: another follower may be further, so the next watch begins with a check. */
    private Status statusOf(RevisionDecoder.Canceled end) {
        return end.compactRevision == 0
                ? Status.ABORTED.withDescription("the watch was canceled: " + end.getMessage())
                : Status.UNAVAILABLE.withDescription("etcdserver: a compaction at revision " + end.compactRevision
                        + " ended the watch from " + first);
    }

    @Override
    public void close() {
        connection.close();
    }
}
