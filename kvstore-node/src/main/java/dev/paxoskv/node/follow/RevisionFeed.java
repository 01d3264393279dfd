package dev.paxoskv.node.follow;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import dev.paxoskv.etcd.Event;
import dev.paxoskv.etcd.KeyValue;
import dev.paxoskv.etcd.ResponseHeader;
import dev.paxoskv.etcd.WatchCreateRequest;
import dev.paxoskv.etcd.WatchRequest;
import dev.paxoskv.etcd.WatchResponse;
import dev.paxoskv.node.etcdclient.Store;
import dev.paxoskv.node.etcdclient.StoreMember;
import dev.paxoskv.node.etcdclient.WatchConnection;
import dev.paxoskv.node.follow.FollowException.Kind;
import dev.paxoskv.node.memory.MemoryPlan;
import io.grpc.Status;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The revisions of a watch on all keys of etcd, of which only one is in memory. Used by one thread, and not after a failure. */
final class RevisionFeed implements AutoCloseable {
    /** gRPC puts a flag and the size before each message. */
    private static final int PREFIX_BYTES = 5;
    /** An estimate of the memory for a change, without its key and value. */
    private static final int CHANGE_BYTES = 80;

    private final Source source;
    private final StoreMember member;
    private final long first;
    private final WatchConnection connection;
    private CodedInputStream message = CodedInputStream.newInstance(new byte[0]);
    private @Nullable Event ahead;

    RevisionFeed(Source source, StoreMember member, long first, EventLoopGroup threads, Duration silence) {
        this.source = source;
        this.member = member;
        this.first = first;
        // Without "fragment": etcd needs time that is quadratic in the events to cut a large deletion into fragments.
        WatchRequest request = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(Store.ZERO)
                        .setRangeEnd(Store.ZERO)
                        .setStartRevision(first))
                .build();
        connection = new WatchConnection(member, request, threads, silence);
    }

    /** Returns whether etcd has begun to send something that {@link #next} has not returned. */
    boolean hasMore() {
        return ahead != null || connection.hasBytes();
    }

    /** Waits for the next revision. Returns null for a message without events, such as the first one. */
    @Nullable Revision next() {
        try {
            if (ahead == null) {
                int size = ByteBuffer.wrap(connection.next(PREFIX_BYTES).readNBytes(PREFIX_BYTES))
                        .getInt(1);
                message = CodedInputStream.newInstance(connection.next(size), Math.clamp(size, 16, 1 << 16));
                ahead = nextEvent();
            }
            return ahead == null ? null : readRevision(ahead.getKv().getModRevision());
        } catch (IOException malformed) {
            throw member.failure(Status.INTERNAL.withCause(malformed));
        }
    }

    /** A revision never continues in the next message. */
    private Revision readRevision(long number) throws IOException {
        List<Revision.Change> events = new ArrayList<>();
        long room = MemoryPlan.ofProcess().followedRevisionBytes();
        while (ahead != null && ahead.getKv().getModRevision() == number) {
            KeyValue entry = ahead.getKv();
            events.add(new Revision.Change(entry.getKey(), ahead.getType() == Event.EventType.PUT ? entry : null));
            room -= CHANGE_BYTES + entry.getKey().size() + entry.getValue().size();
            if (room < 0) {
                throw new FollowException(
                        Kind.FAILED,
                        "revision " + number + " changes at least " + events.size()
                                + " keys. Repeat the command with a larger heap, for example PAXOSKV_JAVA_OPTS=-Xmx2g");
            }
            ahead = nextEvent();
        }
        return Revision.of(number, events);
    }

    /** Returns null at the end of the message. */
    private @Nullable Event nextEvent() throws IOException {
        boolean canceled = false;
        long compacted = 0;
        String reason = "";
        for (int tag = message.readTag(); tag != 0; tag = message.readTag()) {
            switch (WireFormat.getTagFieldNumber(tag)) {
                case WatchResponse.EVENTS_FIELD_NUMBER -> {
                    return Event.parseFrom(message.readByteArray());
                }
                case WatchResponse.HEADER_FIELD_NUMBER ->
                    source.identify(member, ResponseHeader.parseFrom(message.readByteArray()));
                case WatchResponse.CANCELED_FIELD_NUMBER -> canceled = message.readBool();
                case WatchResponse.COMPACT_REVISION_FIELD_NUMBER -> compacted = message.readInt64();
                case WatchResponse.CANCEL_REASON_FIELD_NUMBER -> reason = message.readString();
                default -> message.skipField(tag);
            }
        }
        if (compacted != 0) {
            // not final: another follower may be further, so the next watch begins with a check
            throw member.failure(Status.UNAVAILABLE.withDescription(
                    "etcdserver: a compaction at revision " + compacted + " ended the watch from " + first));
        }
        if (canceled) {
            throw member.failure(Status.ABORTED.withDescription("the watch was canceled: " + reason));
        }
        return null;
    }

    @Override
    public void close() {
        connection.close();
    }
}
