package dev.paxoskv.node.tools.follow;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import dev.paxoskv.etcd.Event;
import dev.paxoskv.etcd.ResponseHeader;
import dev.paxoskv.etcd.WatchResponse;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the gRPC messages of a watch, one revision at a time, because a whole message may not fit into memory. Used by one
 * thread, and not after a failure.
 */
final class RevisionDecoder {
    /** gRPC puts a flag for compression and the size before each message. */
    private static final int PREFIX_BYTES = 5;

    // With another wire type, a field is an unknown one, as in protobuf's parser.
    private static final int HEADER = (WatchResponse.HEADER_FIELD_NUMBER << 3) | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    private static final int CANCELED = (WatchResponse.CANCELED_FIELD_NUMBER << 3) | WireFormat.WIRETYPE_VARINT;
    private static final int COMPACTED =
            (WatchResponse.COMPACT_REVISION_FIELD_NUMBER << 3) | WireFormat.WIRETYPE_VARINT;
    private static final int REASON =
            (WatchResponse.CANCEL_REASON_FIELD_NUMBER << 3) | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    private static final int FRAGMENT = (WatchResponse.FRAGMENT_FIELD_NUMBER << 3) | WireFormat.WIRETYPE_VARINT;
    private static final int EVENT = (WatchResponse.EVENTS_FIELD_NUMBER << 3) | WireFormat.WIRETYPE_LENGTH_DELIMITED;

    private final IntFunction<InputStream> bytes;
    private final Consumer<ResponseHeader> headers;
    private CodedInputStream message = CodedInputStream.newInstance(new byte[0]);
    private @Nullable Event ahead;
    private boolean canceled;
    private boolean fragment;
    private long compacted;
    private String reason = "";

    /** The server has ended the watch. The message is its reason. */
    static final class Canceled extends IOException {
        /** The revision of the compaction that was the cause, or 0. */
        final long compactRevision;

        Canceled(String reason, long compactRevision) {
            super(reason);
            this.compactRevision = compactRevision;
        }
    }

    /**
     * Starts before the first message.
     *
     * @param bytes returns so many of the next bytes, as a stream that fails if they do not arrive
     * @param headers gets each header as soon as it is read
     */
    RevisionDecoder(IntFunction<InputStream> bytes, Consumer<ResponseHeader> headers) {
        this.bytes = bytes;
        this.headers = headers;
    }

    /** Returns whether the current message has another revision. */
    boolean hasMore() {
        return ahead != null;
    }

    /**
     * Returns the next revision, or null for a message without events.
     *
     * @throws IOException if the message is malformed, or the watch is {@link Canceled}
     */
    @Nullable Revision next() throws IOException {
        if (ahead == null) {
            beginMessage();
            ahead = nextEvent();
        }
        return ahead == null ? null : readRevision(ahead.getKv().getModRevision());
    }

    private void beginMessage() throws IOException {
        ByteBuffer prefix = ByteBuffer.wrap(bytes.apply(PREFIX_BYTES).readNBytes(PREFIX_BYTES));
        require(prefix.get() == 0, "a compressed message, or no gRPC");
        int size = prefix.getInt();
        require(size >= 0, "a message of 2 GiB or more");
        message = CodedInputStream.newInstance(bytes.apply(size), Math.clamp(size, 16, 1 << 16));
        reason = "";
    }

    /** A revision never continues in the next message. */
    private Revision readRevision(long number) throws IOException {
        Revision.Builder revision = new Revision.Builder(number);
        while (ahead != null && revision.add(ahead)) {
            ahead = nextEvent();
        }
        return revision.build();
    }

    /** Returns null at the end of the message. */
    private @Nullable Event nextEvent() throws IOException {
        for (int tag = message.readTag(); tag != 0; tag = message.readTag()) {
            switch (tag) {
                case EVENT -> {
                    Event event = Event.parseFrom(message.readByteArray());
                    require(event.getType() != Event.EventType.UNRECOGNIZED, "an event of an unknown type");
                    require(event.getKv().getModRevision() > 0, "an event without a revision");
                    return event;
                }
                case HEADER -> headers.accept(ResponseHeader.parseFrom(message.readByteArray()));
                case CANCELED -> canceled = message.readBool();
                case COMPACTED -> compacted = message.readInt64();
                case REASON -> reason = message.readStringRequireUtf8();
                case FRAGMENT -> fragment = message.readBool();
                default -> require(message.skipField(tag), "the end of a group that has not begun");
            }
        }
        require(!fragment, "a fragment, although none was requested");
        if (canceled || compacted != 0) {
            throw new Canceled(reason, compacted);
        }
        return null;
    }

    private static void require(boolean condition, String otherwise) throws IOException {
        if (!condition) {
            throw new IOException("the watch has sent " + otherwise);
        }
    }
}
