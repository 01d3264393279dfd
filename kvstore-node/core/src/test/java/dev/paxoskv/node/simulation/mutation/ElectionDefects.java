package dev.paxoskv.node.simulation.mutation;

import dev.paxoskv.node.paxos.Effect;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.List;

/** Defects that stop progress but lose no value, and a member that accepts foreign messages. */
final class ElectionDefects {
    private ElectionDefects() {}

    /** Drops election replies, so no member replaces a dead leader. Its unfinished writes stay unfinished. */
    static final class NoLeaderIsElected extends Rewrite {
        private int replies;

        @Override
        List<Envelope> received(Envelope envelope) {
            boolean late = envelope.message() instanceof Message.ElectionReply && ++replies > 20;
            return late ? List.of() : List.of(envelope);
        }
    }

    /** Reports every member as not quorum-connected. Members accept no leader, and candidates keep preempting each other. */
    static final class NeverQuorumConnected extends Rewrite {
        @Override
        List<Envelope> received(Envelope envelope) {
            return envelope.message() instanceof Message.ElectionReply reply
                    ? List.of(with(
                            envelope,
                            new Message.ElectionReply(
                                    reply.round(), reply.ballot(), reply.leader(), false, reply.chosenUpTo())))
                    : List.of(envelope);
        }
    }

    /** A preempted leader never notices: it ignores rejections and the leaders that other members report. */
    static final class IgnoresRejections extends Rewrite {
        private Ballot own = Ballot.ZERO;

        @Override
        List<Effect> done(Effect effect) {
            if (effect instanceof Effect.LeadershipChanged(Effect.Role role, Ballot leader)) {
                own = role == Effect.Role.FOLLOWER ? Ballot.ZERO : leader;
            }
            return List.of(effect);
        }

        @Override
        List<Envelope> received(Envelope envelope) {
            boolean leading = own.isAbove(Ballot.ZERO);
            return switch (envelope.message()) {
                case Message.Nack nack when leading -> List.of();
                case Message.ElectionReply reply
                when leading ->
                    List.of(with(
                            envelope,
                            new Message.ElectionReply(
                                    reply.round(), own, own, reply.quorumConnected(), reply.chosenUpTo())));
                default -> List.of(envelope);
            };
        }
    }

    /** Accepts messages regardless of their cluster and version. */
    static final class AcceptsForeignMessages extends Rewrite {
        private final Genesis genesis;

        AcceptsForeignMessages(Genesis genesis, MemberId self) {
            this.genesis = genesis;
        }

        @Override
        List<Envelope> received(Envelope envelope) {
            return List.of(new Envelope(
                    genesis.cluster(), envelope.from(), envelope.to(), Envelope.PROTOCOL_VERSION, envelope.message()));
        }
    }
}
