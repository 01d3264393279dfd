package dev.paxoskv.node.server.transport;

import dev.paxoskv.node.paxos.message.Message;
import java.util.List;

/** The outbound queue of one simulated link, with the limits of a node. For tests outside of this package. */
public final class LinkQueue {
    private final TransportOptions options = TransportOptions.defaults();
    private final OutboundQueue queue = new OutboundQueue(options.queueMessages(), options.queueBytes());

    /** Creates an empty queue. */
    public LinkQueue() {}

    /** Adds a message. */
    public void add(Message message) {
        queue.add(message, OutboundQueue.size(message));
    }

    /** Removes and returns the next frame, which is empty if the queue is empty. */
    public List<Message> take() {
        return queue.take(options.frameBytes());
    }

    /** Removes all messages. */
    public void clear() {
        queue.clear();
    }
}
