package dev.paxoskv.node.server.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.paxoskv.node.fuzzing.FuzzTarget;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/** Compares {@link MessageBounds}, which gets a request in frames, with a reader that has all of it. */
public final class BoundsTargets {
    private static final int PREFIX_BYTES = 5;

    private BoundsTargets() {}

    /** Returns all targets. */
    public static List<FuzzTarget> all() {
        byte[] messages = HexFormat.of().parseHex("0000000003616263" + "0100000000" + "000000000161" + "00ffffffff61");
        return List.of(
                new FuzzTarget("stream framing of gRPC requests", List.of(messages), Set.of(), BoundsTargets::compare));
    }

    private static void compare(byte[] input) {
        ByteBuf data = Unpooled.wrappedBuffer(input);
        NavigableSet<Long> borders = new TreeSet<>(Set.of(0L));
        while (borders.last() + PREFIX_BYTES <= input.length) {
            borders.add(borders.last()
                    + PREFIX_BYTES
                    + data.getUnsignedInt(borders.last().intValue() + 1));
        }
        MessageBounds bounds = new MessageBounds(true, -1);
        Random cuts = new Random(Arrays.hashCode(input));
        for (int from = 0; from < input.length; from = data.writerIndex()) {
            int to = Math.min(input.length, from + cuts.nextInt(4 * PREFIX_BYTES));
            long start = borders.headSet((long) to, true).last();
            long arrived = to - start - PREFIX_BYTES;
            long size = arrived < 0 ? 0 : data.getUnsignedInt((int) start + 1);

            assertEquals(start > from, bounds.advance(data.setIndex(from, to)));
            assertEquals(from, data.readerIndex());
            assertEquals(size, bounds.expected());
            assertEquals(size - Math.max(0, arrived), bounds.missing());
        }
    }
}
