package dev.paxoskv.node.server.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

class MessageBoundsTest {
    @Test
    void findsTheMessagesOfAStreamHoweverItIsCut() {
        ByteBuf stream = Unpooled.buffer()
                .writeByte(1)
                .writeInt(300)
                .writeZero(300)
                .writeZero(5)
                .writeByte(0)
                .writeInt(-1)
                .writeZero(7);
        for (int cut = 0; cut <= stream.readableBytes(); cut++) {
            MessageBounds bounds = new MessageBounds(true, -1);
            assertThat(bounds.advance(stream.slice(0, cut))).isEqualTo(cut >= 305);
            assertThat(bounds.advance(stream.slice(cut, stream.readableBytes() - cut)))
                    .isEqualTo(cut < 310);
            assertThat(bounds.missing()).isEqualTo(0xffff_ffffL - 7);
        }
    }

    @Test
    void aBodyWithoutALengthNeedsRoomOnlyWhenItGrows() {
        MessageBounds bounds = new MessageBounds(false, -1);
        assertThat(bounds.advance(Unpooled.wrappedBuffer(new byte[1000]))).isFalse();
        assertThat(bounds.expected()).isZero();
        assertThat(bounds.advance(Unpooled.wrappedBuffer(new byte[1000]))).isFalse();
        assertThat(bounds.expected()).isGreaterThan(1 << 20);
    }
}
