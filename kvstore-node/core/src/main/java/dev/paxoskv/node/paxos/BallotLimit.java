package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.message.Message.Accept;
import dev.paxoskv.node.paxos.message.Message.Accepted;
import dev.paxoskv.node.paxos.message.Message.Answer;
import dev.paxoskv.node.paxos.message.Message.AskChange;
import dev.paxoskv.node.paxos.message.Message.AskTransfer;
import dev.paxoskv.node.paxos.message.Message.ChosenPage;
import dev.paxoskv.node.paxos.message.Message.Commit;
import dev.paxoskv.node.paxos.message.Message.ElectionReply;
import dev.paxoskv.node.paxos.message.Message.ElectionRequest;
import dev.paxoskv.node.paxos.message.Message.FetchChosen;
import dev.paxoskv.node.paxos.message.Message.Forward;
import dev.paxoskv.node.paxos.message.Message.ForwardRejected;
import dev.paxoskv.node.paxos.message.Message.Heartbeat;
import dev.paxoskv.node.paxos.message.Message.HeartbeatAck;
import dev.paxoskv.node.paxos.message.Message.Nack;
import dev.paxoskv.node.paxos.message.Message.Prepare;
import dev.paxoskv.node.paxos.message.Message.Promise;
import dev.paxoskv.node.paxos.message.Message.ReadIndexRejected;
import dev.paxoskv.node.paxos.message.Message.ReadIndexReply;
import dev.paxoskv.node.paxos.message.Message.ReadIndexRequest;
import dev.paxoskv.node.paxos.message.Message.Removed;
import dev.paxoskv.node.paxos.message.Message.StateDigest;
import dev.paxoskv.node.paxos.message.Message.TimeoutNow;
import dev.paxoskv.node.paxos.model.Ballot;

/**
 * Keeps the ballots from running out. Each election raises the round by one, so a round that is far above all others comes from
 * a broken member or an attacker. If it were promised, no later ballot could be higher, and the cluster could never elect a
 * leader again.
 */
final class BallotLimit {
    private static final long LARGEST_STEP = 1L << 32;

    /** Keeps many large steps from reaching a round that has no successor. */
    private static final long LARGEST_ROUND = 1L << 62;

    private BallotLimit() {}

    /** Whether a message has to be ignored because its round is too far above the highest known one. */
    static boolean isExceededBy(Message message, long highestRound) {
        long round = ballotOf(message).round();
        return round - highestRound > LARGEST_STEP || round > LARGEST_ROUND;
    }

    /** The highest ballot that the receiver would adopt. */
    private static Ballot ballotOf(Message message) {
        return switch (message) {
            case Prepare prepare -> prepare.ballot();
            case Nack nack -> nack.promised();
            case Accept accept -> accept.ballot();
            case Commit commit -> commit.ballot();
            case Heartbeat heartbeat -> heartbeat.ballot();
            case TimeoutNow timeout -> timeout.ballot();
            case ElectionReply reply -> Ballot.max(reply.ballot(), reply.leader());
            case Promise _,
                    Accepted _,
                    HeartbeatAck _,
                    ElectionRequest _,
                    FetchChosen _,
                    ChosenPage _,
                    Removed _,
                    StateDigest _,
                    Forward _,
                    ForwardRejected _,
                    ReadIndexRequest _,
                    ReadIndexReply _,
                    ReadIndexRejected _,
                    AskChange _,
                    AskTransfer _,
                    Answer _ -> Ballot.ZERO;
        };
    }
}
