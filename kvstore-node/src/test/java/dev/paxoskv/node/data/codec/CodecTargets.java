package dev.paxoskv.node.data.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.paxoskv.node.fuzzing.FuzzTarget;
import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.formation.PeerList;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.model.Payload;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.peer.v1.IdentifyReply;
import dev.paxoskv.peer.v1.IdentifyRequest;
import dev.paxoskv.peer.v1.PeerMessage;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Fuzz targets for messages between members, and for the commands in them. */
public final class CodecTargets {
    private static final int SAMPLES_OF_A_KIND = 4;

    private CodecTargets() {}

    /** Returns all targets. */
    public static List<FuzzTarget> all() {
        return List.of(
                new FuzzTarget(
                        "peer message",
                        messages(),
                        Set.of(InvalidProtocolBufferException.class, MalformedException.class),
                        CodecTargets::parseMessage),
                new FuzzTarget(
                        "log command",
                        operations(),
                        Set.of(MalformedException.class, UnknownCommandException.class),
                        CodecTargets::parseOperation),
                new FuzzTarget(
                        "log entry",
                        messages().stream()
                                .map(CodecTargets::entryOf)
                                .filter(entry -> entry.length > 0)
                                .toList(),
                        Set.of(IllegalArgumentException.class),
                        Entry::decode),
                new FuzzTarget(
                        "identify request",
                        List.of(IntroductionCodec.encodeRequest(introduction()).toByteArray()),
                        Set.of(InvalidProtocolBufferException.class, MalformedException.class),
                        input -> IntroductionCodec.decode(IdentifyRequest.parseFrom(input))),
                new FuzzTarget(
                        "identify reply",
                        List.of(IntroductionCodec.encodeReply(introduction()).toByteArray()),
                        Set.of(InvalidProtocolBufferException.class, MalformedException.class),
                        input -> IntroductionCodec.decode(IdentifyReply.parseFrom(input))));
    }

    private static List<byte[]> messages() {
        RandomMessages messages = new RandomMessages(1);
        return IntStream.range(0, SAMPLES_OF_A_KIND * RandomMessages.KINDS)
                .mapToObj(i -> MessageCodec.encode(messages.next(i % RandomMessages.KINDS))
                        .toByteArray())
                .toList();
    }

    private static List<byte[]> operations() {
        RandomOperations operations = new RandomOperations(1);
        return IntStream.range(0, SAMPLES_OF_A_KIND * RandomOperations.KINDS)
                .mapToObj(i -> OperationCodec.encode(operations.next(i % RandomOperations.KINDS)))
                .toList();
    }

    private static byte[] entryOf(byte[] message) {
        try {
            return PeerMessage.parseFrom(message).getAccept().getEntry().toByteArray();
        } catch (InvalidProtocolBufferException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static Introduction introduction() {
        PeerList list = new PeerList(List.of(new ListedPeer(1, ":3001", ":4001", ":5001")));
        Member member = new Member(new MemberId(-1), "n1", Member.Role.VOTER, "a:1", "a:2", "a:3");
        Genesis genesis = new Genesis(new ClusterId(-3), 64, new Configuration(1, List.of(member)));
        return new Introduction(new MemberId(-1), "n1", 1, list, Membership.of(genesis), MemberId.NONE);
    }

    /** Checks that an accepted message does not change when it is encoded and decoded again. */
    private static void parseMessage(byte[] input) throws InvalidProtocolBufferException {
        Message message = MessageCodec.decode(PeerMessage.parseFrom(input));
        if (!MessageCodec.decode(MessageCodec.encode(message)).equals(message)) {
            throw new AssertionError("not the same after encoding: " + message);
        }
    }

    private static void parseOperation(byte[] input) {
        Operation operation = OperationCodec.decode(new Payload(input));
        byte[] encoded;
        try {
            encoded = OperationCodec.encode(operation);
        } catch (IllegalArgumentException tooDeep) {
            return; // the state machine rejects it
        }
        if (!OperationCodec.decode(new Payload(encoded)).equals(operation)) {
            throw new AssertionError("not the same after encoding: " + operation);
        }
    }
}
