package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.message.Message.Accept;
import dev.paxoskv.node.paxos.message.Message.Commit;
import dev.paxoskv.node.paxos.message.Message.Heartbeat;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages that a leader has not yet sent to one member. A later Commit replaces an earlier one. */
final class HeldMessages {
    /** Larger batches save no more frames, and delay a vote that is needed after all. */
    private static final int MOST_BYTES = 128 << 10;

    private final Outbox outbox;
    private final MemberId member;
    private final List<Accept> accepts = new ArrayList<>();
    private @Nullable Commit commit;
    private long bytes;
    private long told;

    HeldMessages(Outbox outbox, MemberId member) {
        this.outbox = outbox;
        this.member = member;
    }

    void add(Accept accept) {
        accepts.add(accept);
        bytes += accept.entry().size();
        commit = null;
    }

    void add(Commit latest) {
        commit = latest;
    }

    void sendWith(Heartbeat heartbeat) {
        commit = null;
        send();
        outbox.send(member, heartbeat);
        told = Math.max(told, heartbeat.chosenUpTo());
    }

    /** Held entries count against the member's window, so they may take only a part of it. */
    boolean isFull(Tuning tuning) {
        return accepts.size() > tuning.windowSlots() / 2 || bytes > Math.min(MOST_BYTES, tuning.peerWindowBytes() / 2);
    }

    boolean isEmpty() {
        return accepts.isEmpty() && commit == null;
    }

    /** The longest chosen prefix in the messages that have left. */
    long told() {
        return told;
    }

    void send() {
        for (Accept accept : accepts) {
            outbox.send(member, accept);
            told = Math.max(told, accept.chosenUpTo());
        }
        if (commit != null) {
            outbox.send(member, commit);
            told = Math.max(told, commit.chosenUpTo());
        }
        accepts.clear();
        bytes = 0;
        commit = null;
    }
}
