package dev.paxoskv.node.server.transport;

import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Command;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages that wait for one peer, in two lanes with limits. Small urgent messages (elections, heartbeats,
 * acknowledgements, read indexes) never wait behind bulk messages, and are never dropped for them. A full lane drops its
 * oldest message, because newer ones are more useful, and the protocol retransmits unanswered messages.
 *
 * <p>Messages keep their order while all of them fit in one frame. Otherwise urgent ones may overtake others. Thread-safe.
 */
final class OutboundQueue {
    /** A larger message can take longer to send than the protocol waits before it retransmits. */
    static final int LARGE_BYTES = 2 << 20;

    /** Maximum size of the names and addresses of a member, or of the text of a rejection. */
    private static final int TEXT_BYTES = 2_048;

    private static final int ENVELOPE_BYTES = 96;
    private static final int ITEM_BYTES = 64;

    private final int maxMessages;
    private final long maxBytes;
    private final ArrayDeque<Waiting> urgent = new ArrayDeque<>();
    private final ArrayDeque<Waiting> bulk = new ArrayDeque<>();
    private long bulkBytes;
    private long number;
    private @Nullable Object beingSent;

    private record Waiting(long number, long bytes, Message message) {}

    OutboundQueue(int maxMessages, long maxBytes) {
        this.maxMessages = maxMessages;
        this.maxBytes = maxBytes;
    }

    /**
     * Adds a message, unless it is large and a copy has not left yet.
     *
     * @param bytes its {@link #size}
     * @return the number of messages that were dropped for it
     */
    synchronized int add(Message message, long bytes) {
        Waiting waiting = new Waiting(number++, bytes, message);
        if (isUrgent(message)) {
            urgent.add(waiting);
            return urgent.size() > maxMessages ? drop(urgent) : 0;
        }
        if (bytes > LARGE_BYTES && hasCopy(content(message))) {
            return 0;
        }
        bulk.add(waiting);
        bulkBytes += bytes;
        int dropped = 0;
        while (bulk.size() > maxMessages || bulkBytes > maxBytes) {
            bulkBytes -= bulk.element().bytes();
            dropped += drop(bulk);
        }
        return dropped;
    }

    private boolean hasCopy(Object content) {
        return content.equals(beingSent)
                || bulk.stream()
                        .anyMatch(each -> each.bytes() > LARGE_BYTES && content.equals(content(each.message())));
    }

    /** What stays equal when a message is retransmitted. */
    private static Object content(Message message) {
        return switch (message) {
            case Message.Accept accept -> List.of(accept.ballot(), accept.slot());
            case Message.ChosenPage page ->
                page.entries().stream().map(AcceptedEntry::slot).toList();
            case Message.Forward forward ->
                forward.commands().stream()
                        .map(each -> List.of(each.session(), each.sequence()))
                        .toList();
            case Message _ -> message;
        };
    }

    /** Sets the large message that was taken and has not left completely; null for none. */
    synchronized void sending(@Nullable Message large) {
        beingSent = large == null ? null : content(large);
    }

    /**
     * Takes the next frame: the oldest messages up to this size, or one larger message, followed by urgent messages of up to
     * the same size.
     */
    synchronized List<Message> take(int frameBytes) {
        List<Message> frame = new ArrayList<>(Math.min(urgent.size() + bulk.size(), 256));
        long bytes = 0;
        for (Waiting next = first();
                next != null && (bytes == 0 || bytes + next.bytes() <= frameBytes);
                next = first()) {
            remove(next);
            bytes += next.bytes();
            frame.add(next.message());
        }
        return withUrgent(frame, frameBytes);
    }

    /** Takes only urgent messages, up to this size. */
    synchronized List<Message> takeUrgent(int frameBytes) {
        return withUrgent(new ArrayList<>(), frameBytes);
    }

    private List<Message> withUrgent(List<Message> frame, int frameBytes) {
        for (long more = 0; more < frameBytes && !urgent.isEmpty(); ) {
            Waiting next = urgent.remove();
            more += next.bytes();
            frame.add(next.message());
        }
        return frame;
    }

    /** Removes all messages. Returns their number. */
    synchronized int clear() {
        int dropped = urgent.size() + bulk.size();
        urgent.clear();
        bulk.clear();
        bulkBytes = 0;
        return dropped;
    }

    synchronized boolean isEmpty() {
        return urgent.isEmpty() && bulk.isEmpty();
    }

    private @Nullable Waiting first() {
        Waiting small = urgent.peek();
        Waiting large = bulk.peek();
        if (small == null || large == null) {
            return small == null ? large : small;
        }
        return small.number() < large.number() ? small : large;
    }

    private void remove(Waiting waiting) {
        if (isUrgent(waiting.message())) {
            urgent.remove();
        } else {
            bulk.remove();
            bulkBytes -= waiting.bytes();
        }
    }

    private static int drop(ArrayDeque<Waiting> lane) {
        lane.remove();
        return 1;
    }

    /** Returns whether this is a message of small, fixed size that others wait for. */
    private static boolean isUrgent(Message message) {
        return switch (message) {
            case Message.ElectionRequest _, Message.ElectionReply _ -> true;
            case Message.Heartbeat _, Message.HeartbeatAck _, Message.Commit _ -> true;
            case Message.Prepare _, Message.Nack _, Message.Accepted _ -> true;
            case Message.ReadIndexRequest _, Message.ReadIndexReply _, Message.ReadIndexRejected _ -> true;
            case Message.FetchChosen _, Message.TimeoutNow _, Message.Removed _, Message.StateDigest _ -> true;
            case Message.Accept _, Message.Promise _, Message.ChosenPage _ -> false;
            case Message.Forward _, Message.ForwardRejected _ -> false;
            case Message.AskChange _, Message.AskTransfer _, Message.Answer _ -> false;
        };
    }

    /** Returns the size of a message on the wire in bytes, or slightly more. */
    static long size(Message message) {
        return switch (message) {
            case Message.Accept accept -> ENVELOPE_BYTES + (long) accept.entry().size();
            case Message.Promise promise ->
                ENVELOPE_BYTES
                        + entries(promise.entries())
                        + (long) Long.BYTES * 2 * promise.faulty().size();
            case Message.ChosenPage page -> ENVELOPE_BYTES + entries(page.entries());
            case Message.Forward forward -> ENVELOPE_BYTES + commands(forward.commands());
            case Message.ForwardRejected rejected ->
                ENVELOPE_BYTES + (long) Long.BYTES * 2 * rejected.sequences().size();
            case Message.ElectionRequest _, Message.ElectionReply _ -> ENVELOPE_BYTES;
            case Message.Heartbeat _, Message.HeartbeatAck _, Message.Commit _ -> ENVELOPE_BYTES;
            case Message.Prepare _, Message.Nack _, Message.Accepted _ -> ENVELOPE_BYTES;
            case Message.ReadIndexRequest _, Message.ReadIndexReply _, Message.ReadIndexRejected _ -> ENVELOPE_BYTES;
            case Message.FetchChosen _, Message.TimeoutNow _, Message.Removed _, Message.StateDigest _ ->
                ENVELOPE_BYTES;
            case Message.AskChange _, Message.AskTransfer _, Message.Answer _ -> ENVELOPE_BYTES + TEXT_BYTES;
        };
    }

    private static long entries(List<AcceptedEntry> entries) {
        long bytes = 0;
        for (AcceptedEntry entry : entries) {
            bytes += ITEM_BYTES + entry.entry().size();
        }
        return bytes;
    }

    private static long commands(List<Command> commands) {
        long bytes = 0;
        for (Command command : commands) {
            bytes += ITEM_BYTES + command.payload().size();
        }
        return bytes;
    }
}
