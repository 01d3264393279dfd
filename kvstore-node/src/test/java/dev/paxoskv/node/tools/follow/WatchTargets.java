package dev.paxoskv.node.tools.follow;

import static dev.paxoskv.etcd.Event.EventType.DELETE;
import static dev.paxoskv.etcd.Event.EventType.PUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.paxoskv.etcd.Event;
import dev.paxoskv.etcd.KeyValue;
import dev.paxoskv.etcd.ResponseHeader;
import dev.paxoskv.etcd.WatchResponse;
import dev.paxoskv.node.fuzzing.FuzzTarget;
import dev.paxoskv.node.tools.etcd.FrameInput;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Compares the follower's reader of a watch with protobuf's parser, which reads whole messages. */
public final class WatchTargets {
    private WatchTargets() {}

    /** Returns all targets. */
    public static List<FuzzTarget> all() {
        WatchResponse idle = WatchResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setClusterId(-7).setRevision(9))
                .build();
        WatchResponse events = idle.toBuilder()
                .addEvents(event(PUT, "a", 5))
                .addEvents(event(DELETE, "a", 5))
                .addEvents(event(PUT, "b", 5))
                .addEvents(event(DELETE, "b", 6))
                .build();
        List<byte[]> samples = List.of(
                framed(idle.toBuilder().setCreated(true).build(), events, WatchResponse.getDefaultInstance(), idle),
                framed(events.toBuilder()
                        .setCanceled(true)
                        .setCancelReason("why")
                        .build()),
                framed(idle.toBuilder().setCompactRevision(300).build()),
                framed(events.toBuilder().setFragment(true).build()));
        return List.of(new FuzzTarget("stream framing of a watch", samples, Set.of(), WatchTargets::compare));
    }

    private static Event event(Event.EventType type, String key, long revision) {
        ByteString text = ByteString.copyFromUtf8(key);
        return Event.newBuilder()
                .setType(type)
                .setKv(KeyValue.newBuilder().setKey(text).setValue(text).setModRevision(revision))
                .build();
    }

    private static byte[] framed(WatchResponse... messages) {
        ByteBuf stream = Unpooled.buffer();
        for (WatchResponse message : messages) {
            stream.writeByte(0).writeInt(message.getSerializedSize()).writeBytes(message.toByteArray());
        }
        return ByteBufUtil.getBytes(stream);
    }

    private static void compare(byte[] input) throws IOException {
        ResponseHeader.Builder header = ResponseHeader.newBuilder();
        RevisionDecoder decoder = new RevisionDecoder(connection(input), header::mergeFrom);
        ByteBuffer rest = ByteBuffer.wrap(input);
        for (WatchResponse expected = parse(rest); expected != null; expected = parse(rest)) {
            if (expected.getCanceled() || expected.getCompactRevision() != 0) {
                var end = assertThrows(RevisionDecoder.Canceled.class, () -> readMessage(decoder));
                assertThat(end.compactRevision).isEqualTo(expected.getCompactRevision());
                assertThat(end.getMessage()).isEqualTo(expected.getCancelReason());
                return;
            }
            header.clear();
            assertThat(readMessage(decoder)).isEqualTo(revisions(expected));
            assertThat(header.build()).isEqualTo(expected.getHeader());
        }
        assertThatThrownBy(() -> readMessage(decoder))
                .isInstanceOfAny(IOException.class, NoSuchElementException.class)
                .isNotInstanceOf(RevisionDecoder.Canceled.class);
    }

    /** Delivers frames of arbitrary sizes. Throws {@link NoSuchElementException} at the end of the input. */
    private static IntFunction<InputStream> connection(byte[] input) {
        ByteBuffer rest = ByteBuffer.wrap(input);
        Random cuts = new Random(Arrays.hashCode(input));
        FrameInput frames = new FrameInput(() -> {
            if (!rest.hasRemaining()) {
                throw new NoSuchElementException();
            }
            byte[] frame = new byte[Math.min(rest.remaining(), cuts.nextInt(1, 32))];
            rest.get(frame);
            return frame;
        });
        return frames::next;
    }

    private static List<Revision> readMessage(RevisionDecoder decoder) throws IOException {
        List<Revision> all = new ArrayList<>();
        do {
            Optional.ofNullable(decoder.next()).ifPresent(all::add);
        } while (decoder.hasMore());
        return all;
    }

    /** Returns null if the next message is incomplete, or one that a follower must reject. */
    private static @Nullable WatchResponse parse(ByteBuffer rest) {
        int size = rest.remaining() < 5 || rest.get() != 0 ? -1 : rest.getInt();
        if (size < 0 || size > rest.remaining()) {
            return null;
        }
        byte[] bytes = new byte[size];
        rest.get(bytes);
        try {
            WatchResponse message = WatchResponse.parseFrom(bytes);
            boolean known = message.getEventsList().stream()
                    .allMatch(event -> Set.of(PUT, DELETE).contains(event.getType())
                            && event.getKv().getModRevision() > 0);
            return known && !message.getFragment() ? message : null;
        } catch (InvalidProtocolBufferException _) {
            return null;
        }
    }

    private static List<Revision> revisions(WatchResponse message) {
        List<Revision> all = new ArrayList<>();
        for (List<Event> rest = message.getEventsList(); !rest.isEmpty(); ) {
            long number = rest.getFirst().getKv().getModRevision();
            List<Revision.Change> changes = rest.stream()
                    .takeWhile(event -> event.getKv().getModRevision() == number)
                    .map(event -> new Revision.Change(
                            event.getKv().getKey(), event.getType() == DELETE ? null : event.getKv()))
                    .toList();
            all.add(Revision.of(number, changes));
            rest = rest.subList(changes.size(), rest.size());
        }
        return all;
    }
}
