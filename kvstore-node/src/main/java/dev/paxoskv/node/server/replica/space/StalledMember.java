package dev.paxoskv.node.server.replica.space;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import java.util.List;

/**
 * Decides which messages a member with a full volume ignores and does not send. The protocol allows for any lost message, so
 * dropping these is safe, and the core needs no rules for volumes.
 * <ul>
 * <li>Without log entries and commands, no data collects in memory that cannot be written.
 * <li>Without responses to its election rounds, it does not try to lead, and reports that it has no leader. If it is the
 * leader, it loses its majority and steps down, and a member with space is elected.
 * </ul>
 */
public final class StalledMember {
    private StalledMember() {}

    /** Whether a stalled member accepts this message. */
    public static List<Envelope> heard(List<Envelope> messages) {
        return messages.stream().filter(each -> !isUnheard(each.message())).toList();
    }

    private static boolean isUnheard(Message message) {
        return message instanceof Message.Accept
                || message instanceof Message.ChosenPage
                || message instanceof Message.Forward
                || message instanceof Message.TimeoutNow
                || message instanceof Message.ElectionReply;
    }

    /** Whether a stalled member sends this message: it does not request log entries that it would drop. */
    public static boolean says(Message message) {
        return !(message instanceof Message.FetchChosen);
    }
}
