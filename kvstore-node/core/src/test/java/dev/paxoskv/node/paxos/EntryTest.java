package dev.paxoskv.node.paxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Stamp;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class EntryTest {
    private static final List<Command> COMMANDS = List.of(
            new Command(1, 2, 1, new byte[] {1, 2, 3}),
            new Command(-1, 0, 0, new byte[0]),
            new Command(1, 3, 1, new byte[] {4, 5}));

    @Test
    void aBatchKeepsItsStampInAKindOfItsOwn() {
        Stamp stamp = new Stamp(1_800_000_000_123L, 1_700_000_000_000L);
        Entry.Batch plain = Entry.Batch.of(COMMANDS);
        Entry.Batch decoded =
                (Entry.Batch) Entry.decode(Entry.Batch.of(COMMANDS, stamp).encoded());

        assertThat(decoded.stamp()).isEqualTo(stamp);
        assertThat(decoded.commands()).isEqualTo(COMMANDS);
        assertThat(decoded.encoded()[0]).isNotEqualTo(plain.encoded()[0]);
        assertThat(((Entry.Batch) Entry.decode(plain.encoded())).stamp()).isNull();
    }

    @Test
    void decodesCommandsOfBatch() {
        byte[] encoded = Entry.Batch.of(COMMANDS).encoded();
        Entry.Batch decoded = (Entry.Batch) Entry.decode(encoded);
        assertThat(decoded.commands()).isEqualTo(COMMANDS);
        assertThat(decoded.encoded()).isSameAs(encoded);
        assertThat(Entry.Batch.of(decoded.commands())).isEqualTo(decoded);
    }

    /** Queues limit the encoded size of entries, so the commands must not need the same memory again. */
    @Test
    void decodedCommandsShareTheArrayOfTheirEntry() {
        byte[] encoded = Entry.Batch.of(COMMANDS).encoded();
        Entry.Batch decoded = (Entry.Batch) Entry.decode(encoded);
        ByteBuffer last = decoded.commands().getLast().payload().bytes();
        encoded[encoded.length - 1] = 9;
        assertThat(last.get(last.limit() - 1)).isEqualTo((byte) 9);
    }

    @Test
    void rejectsPayloadOfWrongLength() {
        byte[] encoded = Entry.Batch.of(COMMANDS).encoded();
        int lengthOfLast = encoded.length - 2 - Integer.BYTES;
        for (int wrong : new int[] {-1, 1, 3, Integer.MAX_VALUE}) {
            ByteBuffer.wrap(encoded).putInt(lengthOfLast, wrong);
            assertThatIllegalArgumentException().isThrownBy(() -> Entry.decode(encoded));
        }
    }
}
