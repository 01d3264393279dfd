package dev.paxoskv.node.simulation;

import dev.paxoskv.node.paxos.PaxosNode;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Invents messages that follow no rule. Most ballots and slots are near those of the receiver, because it would ignore others at
 * once. The rest are the extremes of their types.
 */
final class HostilePeers {
    /** The members have the ids 1 to 3. The others up to this one are strangers. */
    static final int IDS = 5;

    private final SeededRandom dice;
    private final Supplier<PaxosNode.Status> receiver;

    HostilePeers(SeededRandom dice, Supplier<PaxosNode.Status> receiver) {
        this.dice = dice;
        this.receiver = receiver;
    }

    static Member member(long id, Member.Role role) {
        return new Member(new MemberId(id), "n" + id, role, "p" + id + ":1", "h" + id + ":2", "g" + id + ":3");
    }

    /** The answer that lets the receiver lead; null if the message needs none. */
    @Nullable Message helpfulAnswer(Message message) {
        return switch (message) {
            case Message.ElectionRequest(long round) ->
                new Message.ElectionReply(round, Ballot.ZERO, Ballot.ZERO, false, 0);
            case Message.Prepare(Ballot ballot, long from) ->
                new Message.Promise(ballot, from, 0, List.of(), 0, 0, List.of());
            case Message.Accept accept -> new Message.Accepted(accept.ballot(), accept.slot());
            case Message.Heartbeat(Ballot ballot, long round, long chosen, long _) ->
                new Message.HeartbeatAck(ballot, round, chosen, chosen, 1);
            case Message.FetchChosen(long from, int _) -> page(from + dice.between(0, 1));
            default -> null;
        };
    }

    Message anyMessage() {
        return dice.oneOf(List.<Supplier<Message>>of(
                        () -> new Message.Prepare(ballot(), slot()),
                        this::promise,
                        () -> new Message.Nack(ballot(), ballot()),
                        () -> new Message.Accept(ballot(), slot(), entry(), slot()),
                        () -> new Message.Accepted(ballot(), slot()),
                        () -> new Message.Commit(ballot(), slot()),
                        () -> new Message.Heartbeat(ballot(), number(), slot(), number()),
                        () -> new Message.HeartbeatAck(ballot(), number(), slot(), slot(), number(), flag(), flag()),
                        () -> new Message.ElectionRequest(number()),
                        () -> new Message.ElectionReply(
                                number(),
                                ballot(),
                                ballot(),
                                flag(),
                                slot(),
                                new Message.Health(
                                        flag(), slot(), flag(), (int) (number() & Integer.MAX_VALUE), flag())),
                        () -> new Message.FetchChosen(slot(), (int) number()),
                        () -> page(slot()),
                        () -> new Message.TimeoutNow(ballot()),
                        () -> dice.chance(0.02) ? new Message.Removed(number()) : page(slot()),
                        () -> new Message.StateDigest(slot(), number()),
                        () -> new Message.Forward(some(this::command), flag()),
                        () -> new Message.ForwardRejected(number(), some(this::number), rejection()),
                        () -> new Message.ReadIndexRequest(number(), ballot(), flag()),
                        () -> new Message.ReadIndexReply(number(), slot()),
                        () -> new Message.ReadIndexRejected(number(), rejection()),
                        () -> new Message.AskChange(number(), epoch(), change()),
                        () -> new Message.AskTransfer(number(), id()),
                        () -> new Message.Answer(number(), new ChangeOutcome.Done(number(), slot()))))
                .get();
    }

    private Message promise() {
        List<AcceptedEntry> entries = some(() -> new AcceptedEntry(slot(), ballot(), entry()));
        int total = flag() ? entries.size() : (int) number();
        return new Message.Promise(ballot(), slot(), total, entries, slot(), slot(), some(this::slot));
    }

    private Message page(long from) {
        List<AcceptedEntry> entries = LongStream.range(0, dice.between(0, 3))
                .mapToObj(i -> new AcceptedEntry(dice.chance(0.9) ? from + i : slot(), ballot(), entry()))
                .toList();
        return new Message.ChosenPage(from, entries, slot(), dice.chance(0.9) ? 0 : slot(), slot());
    }

    Change change() {
        Member member = member(id().value(), flag() ? Member.Role.VOTER : Member.Role.LEARNER);
        return dice.oneOf(List.of(
                new Change.AddLearner(member),
                new Change.Reserve(id(), member.peerAddress(), flag()),
                new Change.Claim(member, id()),
                new Change.Promote(id()),
                new Change.Demote(id()),
                new Change.Remove(id()),
                new Change.Update(member),
                new Change.RaiseFeatures((int) number())));
    }

    private Entry entry() {
        if (dice.chance(0.03)) {
            List<Member> members = LongStream.rangeClosed(dice.between(1, 3), dice.between(3, IDS))
                    .mapToObj(id -> member(id, Member.Role.VOTER))
                    .toList();
            return new Entry.Reconfiguration(new Configuration(epoch(), members));
        }
        return flag() ? Entry.NoOp.NO_OP : Entry.Batch.of(List.of(command()));
    }

    private Command command() {
        return new Command(number(), number(), number(), new byte[dice.between(0, 300)]);
    }

    private Ballot ballot() {
        Ballot promised = receiver.get().promised();
        return dice.chance(0.6) ? promised : new Ballot(near(promised.round(), -3, 1), id());
    }

    private long slot() {
        return near(receiver.get().chosenUpTo(), -1, 3);
    }

    long epoch() {
        return near(receiver.get().latest().epoch(), -1, 1);
    }

    private long number() {
        return near(0, 0, 30);
    }

    private long near(long value, int from, int to) {
        return dice.chance(0.02)
                ? dice.oneOf(List.of(0L, 1L, 1L << 31, Long.MAX_VALUE - 1, Long.MAX_VALUE, -1L))
                : value + dice.between(from, to);
    }

    MemberId id() {
        return new MemberId(dice.between(0, IDS));
    }

    private Message.Rejection rejection() {
        return dice.oneOf(List.of(Message.Rejection.values()));
    }

    private boolean flag() {
        return dice.chance(0.5);
    }

    private <T> List<T> some(Supplier<T> one) {
        return Stream.generate(one).limit(dice.between(0, 3)).toList();
    }
}
