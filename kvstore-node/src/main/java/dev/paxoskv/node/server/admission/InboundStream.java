package dev.paxoskv.node.server.admission;

import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.replica.request.Limit;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Stream;
import org.jspecify.annotations.Nullable;

/** The receiving side of a stream of an {@link Http2Intake}. Runs on the event loop of the connection. */
final class InboundStream {
    final MessageBounds bounds;

    /** Null until a call has begun. */
    @Nullable CallMemory call;

    boolean hasOneMessage;

    private final Http2Intake intake;
    private final ClientConnection connection;
    private final Http2ConnectionHandler http2;
    private final Http2Stream stream;
    private @Nullable Scope scope;
    private Ledger.@Nullable Claim claim;

    /** Counts the bytes that the protocol does not count yet. */
    private Ledger.@Nullable Charge charge;

    /** Owns the reservation of the current message, if that is large. */
    private @Nullable Scope message;

    /** Null unless the message waits. */
    private @Nullable ByteBuf kept;

    private boolean awaitsReader;
    private long unclaimed;
    private int window;

    /** @param awaitsReader whether the library buffers the body until a route reads it, as Vert.x does during a login */
    InboundStream(
            Http2Intake intake,
            ClientConnection connection,
            Http2ConnectionHandler http2,
            Http2Stream stream,
            MessageBounds bounds,
            boolean awaitsReader) {
        this.intake = intake;
        this.connection = connection;
        this.http2 = http2;
        this.stream = stream;
        this.bounds = bounds;
        this.awaitsReader = awaitsReader;
    }

    Scope scope() {
        if (scope == null) {
            scope = connection.scope().child();
        }
        return scope;
    }

    private Ledger.Claim claim() {
        if (claim == null) {
            claim = intake.memory().requests().claim(connection, scope());
        }
        return claim;
    }

    /** Returns the claim to the protocol, which counts the bytes that it gets from now on. */
    Ledger.Claim handOver() {
        awaitsReader = false;
        if (unclaimed > 0) {
            unclaimed = 0;
            var _ = count(0);
        }
        return claim();
    }

    private boolean count(int more) {
        if (charge == null) {
            charge = claim().charge(scope());
        }
        return charge.set(unclaimed + (kept == null ? 0 : kept.readableBytes()) + more);
    }

    boolean hasLargeMessage() {
        return message != null;
    }

    boolean waits() {
        return kept != null;
    }

    /** Takes a part of an incomplete message if that has to wait. */
    boolean keeps(ChannelHandlerContext context, ByteBuf data) throws Http2Exception {
        if (message == null
                && bounds.expected() > Http2Intake.SMALL
                && stream.state().localSideOpen()) {
            reserve(context);
        }
        if (kept != null && !count(data.readableBytes())) {
            passOn(context);
            openWindow();
        }
        if (kept == null) {
            return false;
        }
        kept.writeBytes(data, data.readerIndex(), data.readableBytes());
        intake.delayed();
        intake.lend(data.readableBytes());
        return true;
    }

    /** These bytes go to the library. */
    void passes(int bytes) {
        if (awaitsReader && stream.state().localSideOpen()) {
            unclaimed += bytes;
            if (unclaimed > Http2Intake.SMALL && !count(0)) {
                awaitsReader = false;
                connection.rejected(Limit.REQUEST_BYTES);
                connection.later(() -> intake.reset(stream.id(), Http2Error.ENHANCE_YOUR_CALM));
            }
        }
    }

    private void reserve(ChannelHandlerContext context) {
        Scope own = scope().child();
        message = own;
        Scope delay = connection.arrivals().reserve(intake.memory().requests(), claim(), own, bounds.expected());
        if (delay.hasEnded()) {
            openWindow();
            return;
        }
        kept = Unpooled.buffer();
        delay.onEnd(() -> {
            if (!own.hasEnded() && stream.state().remoteSideOpen() && !stream.isResetSent()) {
                resume(context);
            }
        });
    }

    private void resume(ChannelHandlerContext context) {
        try {
            openWindow();
            passOn(context);
        } catch (Http2Exception failure) {
            http2.onError(context, false, failure);
        }
        context.channel().flush();
    }

    /** Lets the rest of a large message come in one round trip. */
    void openWindow() {
        int wanted = Math.clamp(2 * bounds.expected(), 2 * Http2Intake.FIRST_WINDOW, Http2Intake.LARGEST_WINDOW);
        if (message != null
                && wanted > window
                && bounds.missing() > http2.decoder().flowController().windowSize(stream)) {
            intake.widen(stream, wanted - window);
            window = wanted;
        }
    }

    /** The next frame ends the message, so its wait would save nothing. */
    void completes(ChannelHandlerContext context) throws Http2Exception {
        if (kept != null) {
            endMessage();
            passOn(context);
        }
    }

    void endMessage() {
        if (message != null) {
            message.end();
            message = null;
        }
    }

    private void passOn(ChannelHandlerContext context) throws Http2Exception {
        ByteBuf first = kept;
        if (first != null) {
            int bytes = first.readableBytes();
            kept = null;
            var _ = count(0);
            passes(bytes);
            intake.lend(-bytes);
            intake.deliver(context, stream, first);
        }
    }

    void closed() {
        int lent = kept == null ? 0 : kept.readableBytes();
        kept = null;
        Scope own = scope;
        if (own != null) {
            connection.later(() -> {
                own.end();
                intake.lend(-lent);
            });
        }
    }
}
