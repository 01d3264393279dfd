package dev.paxoskv.node.server.admission;

import dev.paxoskv.node.platform.network.Refusals;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.replica.request.Limit;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Closes an HTTP connection if the head of a request does not arrive in time. Also closes it if the heads of all
 * connections need too much memory. An HTTP server keeps the beginning of a head until it is complete, however long
 * that takes.
 *
 * <p>This handler comes before that of the server, which tells it about complete heads. It counts what the server has received
 * since then, except bodies, which have limits of their own. Runs on the event loop of the connection.
 */
public final class HeadLimit extends ChannelInboundHandlerAdapter {
    /** Less than this is not counted: the number of connections limits its memory. */
    private static final int SMALL = 8 << 10;

    /** Servers reject longer heads, so what exceeds this is the rest of a body that the server does not keep. */
    private static final int LONGEST = 128 << 10;

    private final Ledger memory;
    private final Duration arrival;
    private boolean complete;
    private boolean receivesBody;
    private long received;
    private Ledger.@Nullable Charge charge;
    private boolean hasDeadline;
    private @Nullable Scope head;

    /**
     * A limit for one connection.
     *
     * @param memory the memory budget for the heads of all connections
     * @param arrival the time in which a head has to arrive
     */
    public HeadLimit(Ledger memory, Duration arrival) {
        this.memory = memory;
        this.arrival = arrival;
    }

    /** The limit of a connection; null if it has none. */
    public static @Nullable HeadLimit of(Channel connection) {
        return connection.pipeline().get(HeadLimit.class);
    }

    /**
     * A head is complete.
     *
     * @param hasBody whether more of the request can follow
     */
    public void complete(boolean hasBody) {
        complete = true;
        receivesBody = hasBody;
        release();
    }

    /** The request has ended, so the next bytes belong to another one. */
    public void requestEnded() {
        receivesBody = false;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        int size = ((ByteBuf) message).readableBytes();
        complete = false;
        context.fireChannelRead(message);
        if (!receivesBody) {
            count(context, size);
        }
    }

    /** Counts received bytes. Bytes after a complete head belong to the next head, and the client may send no more. */
    private void count(ChannelHandlerContext context, int size) {
        received = Math.min(LONGEST, received + size);
        if (!complete && !hasDeadline) {
            hasDeadline = true;
            head(context)
                    .schedule(context.executor(), arrival, () -> close(context, "its request did not arrive in time"));
        }
        if (received > SMALL) {
            ClientConnection connection = ClientConnection.of(context.channel());
            if (charge == null) {
                charge = memory.claim(connection, head(context)).charge(head(context));
            }
            if (!connection.countArrived(charge, received)) {
                close(context, Limit.REQUEST_BYTES.cause());
            }
        }
    }

    private static void close(ChannelHandlerContext context, String cause) {
        Refusals.log(context.channel(), cause);
        var _ = context.close();
    }

    private Scope head(ChannelHandlerContext context) {
        if (head == null) {
            head = ClientConnection.of(context.channel()).scope().child();
        }
        return head;
    }

    private void release() {
        received = 0;
        charge = null;
        hasDeadline = false;
        if (head != null) {
            head.end();
            head = null;
        }
    }
}
