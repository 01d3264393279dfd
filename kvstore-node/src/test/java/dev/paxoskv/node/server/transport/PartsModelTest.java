package dev.paxoskv.node.server.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.paxoskv.node.data.codec.MalformedException;
import dev.paxoskv.node.data.codec.MessageCodec;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.simulation.Tier;
import dev.paxoskv.peer.v1.Frame;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares messages in parts with a model of two lanes, under retransmissions, full queues and lost streams.
 * The simulators assume what this shows: a message arrives whole or not at all, and each loss has a cause.
 */
class PartsModelTest {
    private static final int MOST_BYTES = 3 << 20;
    private static final int QUEUE_BYTES = 7 << 20;
    private static final int LARGE_MESSAGES = 8;

    /** The index of a message is its name in the model. */
    private final List<Message> messages = new ArrayList<>();

    private final OutboundQueue queue = new OutboundQueue(1000, QUEUE_BYTES);
    private final ArrayDeque<Integer> urgent = new ArrayDeque<>();
    private final ArrayDeque<Integer> bulk = new ArrayDeque<>();
    private FrameReader reader = new FrameReader();
    private int begun = -1;
    private int joined;
    private int cut;

    static IntStream seeds() {
        return IntStream.range(0, Tier.size(3, 60));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void messagesArriveWholeAndInOrderUnlessTheirLossIsReported(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (int i = 0; i < LARGE_MESSAGES; i++) {
            messages.add(large(i, random));
        }
        int frameBytes = random.nextInt(200_000, 900_000);
        FrameWriter writer = new FrameWriter(queue, frameBytes);
        for (int step = 0; step < 600; step++) {
            int dice = random.nextInt(100);
            if (dice < 20) {
                sendBulk(random.nextInt(LARGE_MESSAGES));
            } else if (dice < 30) {
                messages.add(new Message.Forward(List.of(command(100 + step, random.nextInt(1, 50_000), random))));
                sendBulk(messages.size() - 1);
            } else if (dice < 45) {
                urgent.add(messages.size());
                messages.add(new Message.ElectionRequest(step));
                assertThat(queue.add(messages.getLast(), size(urgent.getLast())))
                        .isZero();
            } else if (dice < 49) {
                reconnect(writer);
            } else if (writer.hasNext()) {
                transmit(writer, frameBytes);
            }
        }
        while (writer.hasNext()) {
            transmit(writer, frameBytes);
        }
        assertThat(waiting()).isZero();
        assertThat(joined).as("messages that arrived in parts").isPositive();
        assertThat(cut).as("streams that ended between parts").isPositive();
    }

    private void sendBulk(int name) {
        if (name != begun && !bulk.contains(name)) {
            bulk.add(name);
        }
        int dropped = 0;
        while (bulk.stream().mapToLong(this::size).sum() > QUEUE_BYTES) {
            bulk.remove();
            dropped++;
        }
        assertThat(queue.add(messages.get(name), size(name))).isEqualTo(dropped);
    }

    private void reconnect(FrameWriter writer) {
        assertThat(writer.clear()).isEqualTo(waiting());
        cut += begun < 0 ? 0 : 1;
        begun = -1;
        urgent.clear();
        bulk.clear();
        reader = new FrameReader();
    }

    private void transmit(FrameWriter writer, int frameBytes) {
        Frame frame = writer.next().build();
        assertThat(frame.getSerializedSize()).isBetween(1, 2 * frameBytes);
        if (begun < 0 && !frame.getPart().isEmpty()) {
            begun = bulk.remove();
        }
        reader.messages(frame, MOST_BYTES).forEach(each -> arrived(MessageCodec.decode(each)));
        assertThat(urgent).as("urgent messages leave with the next frame").isEmpty();
    }

    private void arrived(Message message) {
        int name = messages.indexOf(message);
        if (message instanceof Message.ElectionRequest) {
            assertThat(name).isEqualTo(urgent.remove());
        } else if (begun < 0) {
            assertThat(name).isEqualTo(bulk.remove());
        } else {
            assertThat(name).isEqualTo(begun);
            begun = -1;
            joined++;
        }
    }

    private int waiting() {
        return urgent.size() + bulk.size() + (begun < 0 ? 0 : 1);
    }

    private long size(int name) {
        return OutboundQueue.size(messages.get(name));
    }

    /** Two of each kind. The accepts have one slot, and must not count as copies. */
    private static Message large(int name, SplittableRandom random) {
        List<Command> commands =
                List.of(command(name + 1, OutboundQueue.LARGE_BYTES + random.nextInt(500_000), random));
        Ballot ballot = new Ballot(name + 1, new MemberId(1));
        Entry entry = Entry.Batch.of(commands);
        List<AcceptedEntry> entries = List.of(new AcceptedEntry(name + 1, ballot, entry));
        return switch (name % 4) {
            case 0 -> new Message.Accept(ballot, 1, entry, 0);
            case 1 -> new Message.ChosenPage(name + 1, entries, name + 1, 0, name + 1);
            case 2 -> new Message.Promise(ballot, 1, 0, entries, 0, 0, List.of());
            default -> new Message.Forward(commands);
        };
    }

    private static Command command(int sequence, int bytes, SplittableRandom random) {
        byte[] payload = new byte[bytes];
        random.nextBytes(payload);
        return new Command(1, sequence, 1, payload);
    }

    @Test
    void partsMustBeAMessageWithinTheLimit() {
        ByteString whole = MessageCodec.encode(new Message.ElectionRequest(7)).toByteString();
        Frame first = Frame.newBuilder().setPart(whole.substring(0, 2)).build();
        Frame last =
                Frame.newBuilder().setPart(whole.substring(2)).setLastPart(true).build();
        assertThat(reader.messages(first, whole.size())).isEmpty();
        assertThat(reader.messages(last, whole.size())).hasSize(1);
        assertThat(reader.messages(first, whole.size() - 1)).isEmpty();
        assertThatThrownBy(() -> reader.messages(last, whole.size() - 1)).isInstanceOf(MalformedException.class);
        Frame early = first.toBuilder().setLastPart(true).build();
        assertThatThrownBy(() -> new FrameReader().messages(early, MOST_BYTES)).isInstanceOf(MalformedException.class);
    }
}
