package dev.paxoskv.node.server.transport;

import com.google.protobuf.ByteString;
import dev.paxoskv.node.data.codec.MessageCodec;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.peer.v1.Frame;
import java.util.List;

/**
 * Turns the queue of a peer into frames. A large message is sent in parts, with urgent messages between them. Otherwise it
 * could delay heartbeats beyond the election timeout, and depose each leader that proposes it. For one thread.
 */
final class FrameWriter {
    private final OutboundQueue queue;
    private final int frameBytes;
    private ByteString rest = ByteString.EMPTY;

    FrameWriter(OutboundQueue queue, int frameBytes) {
        this.queue = queue;
        this.frameBytes = frameBytes;
    }

    boolean hasNext() {
        return !rest.isEmpty() || !queue.isEmpty();
    }

    Frame.Builder next() {
        Frame.Builder frame = Frame.newBuilder();
        for (Message message : take()) {
            if (rest.isEmpty() && OutboundQueue.size(message) > OutboundQueue.LARGE_BYTES) {
                rest = MessageCodec.encode(message).toByteString();
                queue.sending(message);
            } else {
                frame.addMessages(MessageCodec.encode(message));
            }
        }
        if (!rest.isEmpty()) {
            int length = Math.min(frameBytes, rest.size());
            frame.setPart(rest.substring(0, length)).setLastPart(length == rest.size());
            rest = rest.substring(length);
        }
        if (frame.getLastPart()) {
            queue.sending(null);
        }
        return frame;
    }

    private List<Message> take() {
        return rest.isEmpty() ? queue.take(frameBytes) : queue.takeUrgent(frameBytes);
    }

    /** Drops all messages, because the stream has ended. Returns their number. */
    int clear() {
        int begun = rest.isEmpty() ? 0 : 1;
        rest = ByteString.EMPTY;
        queue.sending(null);
        return begun + queue.clear();
    }
}
