package dev.paxoskv.node.network;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/**
 * Answers a new connection from the bytes that have already arrived, before it has an event loop and handlers, which cost several
 * times as much. Never waits. Thread-safe.
 */
public final class EarlyAnswer {
    private static final int MOST_BYTES = 32 << 10;

    private final ByteBuffer arrived = ByteBuffer.allocate(MOST_BYTES);

    /** Decides about a connection. */
    public interface Rule {
        /**
         * Returns a short answer, or null to serve the connection.
         *
         * @param hasEnded whether the client has closed its side
         */
        byte @Nullable [] answer(byte[] bytes, int length, boolean hasEnded);
    }

    /** Returns whether it has closed the connection. Otherwise the handlers that are added later get all bytes. */
    public synchronized boolean closes(NioSocketChannel accepted, Rule rule) {
        SocketChannel socket = (SocketChannel) accepted.unsafe().ch();
        try {
            if (socket.read(arrived.clear()) == 0) {
                return false;
            }
            boolean hasEnded = socket.read(arrived) < 0;
            byte[] answer = rule.answer(arrived.array(), arrived.position(), hasEnded);
            if (answer == null) {
                byte[] bytes = new byte[arrived.position()];
                arrived.flip().get(bytes);
                accepted.pipeline().addLast(new Replay(bytes));
                return false;
            }
            socket.write(ByteBuffer.wrap(answer));
        } catch (IOException _) {
            // the client has reset the connection
        }
        accepted.unsafe().closeForcibly();
        return true;
    }

    private static final class Replay extends ChannelInboundHandlerAdapter {
        private final byte[] bytes;

        Replay(byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            context.fireChannelActive();
            context.pipeline()
                    .remove(this)
                    .fireChannelRead(Unpooled.wrappedBuffer(bytes))
                    .fireChannelReadComplete();
        }
    }
}
