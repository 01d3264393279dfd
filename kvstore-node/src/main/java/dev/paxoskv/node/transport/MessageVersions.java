package dev.paxoskv.node.transport;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.Member;

/** The protocol versions that introduced messages. Peers with an older version do not receive these messages. */
final class MessageVersions {
    private static final int FIRST = FeatureLevel.BASE.number();

    /** Introduced membership changes, leadership transfers and the repair of damaged data. */
    private static final int MEMBERSHIP = FeatureLevel.MEMBERSHIP.number();

    private MessageVersions() {}

    /** Returns the oldest protocol version that supports all parts of this message. */
    static int since(Message message) {
        return switch (message) {
            case Message.ElectionRequest _, Message.ElectionReply _ -> FIRST;
            case Message.Heartbeat _, Message.HeartbeatAck _, Message.Commit _ -> FIRST;
            case Message.Prepare _, Message.Nack _ -> FIRST;
            // an older proposer would treat a damaged slot as an empty one
            case Message.Promise promise -> promise.faulty().isEmpty() ? FIRST : MEMBERSHIP;
            case Message.Accept _, Message.Accepted _ -> FIRST;
            case Message.ReadIndexRequest _, Message.ReadIndexReply _, Message.ReadIndexRejected _ -> FIRST;
            case Message.FetchChosen _, Message.ChosenPage _ -> FIRST;
            case Message.Forward _, Message.ForwardRejected _ -> FIRST;
            case Message.TimeoutNow _, Message.Removed _, Message.StateDigest _ -> MEMBERSHIP;
            case Message.AskChange ask when ask.change() instanceof Change.Demote -> Member.DEMOTION_LEVEL;
            case Message.AskChange ask ->
                ask.change().needsReservationsLevel() ? Member.RESERVATIONS_LEVEL : MEMBERSHIP;
            case Message.AskTransfer _, Message.Answer _ -> MEMBERSHIP;
        };
    }
}
