package dev.paxoskv.node.server.admission;

import dev.paxoskv.node.platform.scope.Scope;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Settings;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Tells a client of HTTP/2 how many streams it may open, and how much it may send on each without room. Both fall while the port
 * is crowded, so that the rest of a burst waits in the client. Runs on the event loop of the connection.
 */
final class StreamLimits {
    private static final int FEW_STREAMS = 32;
    private static final int BUSY_CALLS = 8;

    private static final Duration CALM = Duration.ofSeconds(1);

    private final ClientConnection connection;
    private final Http2ConnectionHandler http2;
    private final MemoryLimits memory;
    private @Nullable PortBudgets port;
    private @Nullable Scope draining;
    private long usualStreams = Integer.MAX_VALUE;
    private long addedStreams;
    private boolean queuesCalls;
    private boolean hasFewStreams;
    private boolean obeys;
    private boolean hasSmallWindow;
    private int firstWindow = Http2Intake.FIRST_WINDOW;
    private long lastLowered;

    StreamLimits(ClientConnection connection, Http2ConnectionHandler http2, MemoryLimits memory) {
        this.memory = memory;
        this.connection = connection;
        this.http2 = http2;
    }

    /** Raises the limit for streams by the calls that last, in steps of a quarter. */
    void admitted(PortBudgets by) {
        port = by;
        if (lasting() - addedStreams > shortCalls() / 4) {
            announceStreams();
        }
    }

    /**
     * Lowers the limits of a busy connection of a crowded port, and returns whether what it has sent before should stay in the socket.
     *
     * <p>The window for its answers can be behind all its calls. So connections with too many calls are read to their end one
     * after the other. One that only lacks memory for requests is read while it has unread answers, for which its writes may wait.
     */
    boolean slowsDown() {
        PortBudgets budgets = port;
        if (budgets == null) {
            return false;
        }

        boolean lacksCalls = connection.calls(CallKind.SHORT).used() >= BUSY_CALLS && budgets.isCrowded();
        Ledger requests = memory.requests();
        boolean lacksBytes = requests.isHeldBy(connection) && !requests.admits(connection, Http2Intake.FIRST_WINDOW);
        lower(lacksCalls && queuesCalls, lacksBytes);
        return (lacksCalls && !obeys && !drains(budgets))
                || (lacksFirstWindows() && !memory.answers().ledger().isHeldBy(connection));
    }

    /** Clients of gRPC queue the calls above the limit. Some others, such as that of the JDK, fail them. */
    void called(boolean isGrpc) {
        queuesCalls = isGrpc;
    }

    /** Whether more first windows of this connection would only use memory that is scarce. */
    boolean lacksFirstWindows() {
        return http2.decoder().flowController().initialWindowSize() > Http2Intake.SMALL
                && connection.arrivals().areWaiting()
                && !connection.arrivals().haveRoom()
                && memory.requests().lacksSpare();
    }

    /** Lets a distant client send whole requests without a further round trip, until memory is scarce. */
    void widenFirstWindow() {
        if (!hasSmallWindow && firstWindow != Http2Intake.LARGEST_WINDOW) {
            announceWindow(Http2Intake.LARGEST_WINDOW);
        }
    }

    private void announceWindow(int bytes) {
        firstWindow = bytes;
        announce(new Http2Settings().initialWindowSize(bytes));
    }

    private boolean drains(PortBudgets budgets) {
        if (draining == null || draining.hasEnded()) {
            Scope turn = connection.scope().child();
            if (!budgets.drains(turn)) {
                turn.end();
                return false;
            }
            turn.schedule(connection.loop(), CALM, turn::end);
            draining = turn;
        }
        return true;
    }

    /**
     * The client has confirmed settings, so all that it had sent before them has been read. Netty must not enforce a lowered limit:
     * it also counts streams that grpc-go has abandoned after an early answer, and would fail the whole connection.
     */
    void confirmed() {
        var client = http2.connection().remote();
        if (usualStreams < Integer.MAX_VALUE && client.maxActiveStreams() < usualStreams + addedStreams) {
            obeys = hasFewStreams;
            client.maxActiveStreams(Math.toIntExact(usualStreams + addedStreams));
            if (draining != null) {
                draining.end();
            }
        }
    }

    void lower(boolean streams, boolean window) {
        if (!streams && !window) {
            return;
        }
        lastLowered = System.nanoTime();
        if (!hasFewStreams && !hasSmallWindow) {
            raiseWhenCalm();
        }
        set(hasFewStreams || streams, hasSmallWindow || window);
    }

    /** A larger first window would also reach the streams that wait. */
    private void raiseWhenCalm() {
        long begun = System.nanoTime();
        connection.scope().schedule(connection.loop(), CALM, () -> {
            if (lastLowered - begun > 0 || connection.arrivals().wereDelayedSince(begun)) {
                raiseWhenCalm();
            } else {
                set(false, false);
            }
        });
    }

    private void set(boolean fewStreams, boolean smallWindow) {
        if (fewStreams != hasFewStreams) {
            hasFewStreams = fewStreams;
            obeys = false;
            announceStreams();
        }
        if (smallWindow != hasSmallWindow) {
            hasSmallWindow = smallWindow;
            announceWindow(smallWindow ? Http2Intake.SMALL : Http2Intake.FIRST_WINDOW);
        }
    }

    private long lasting() {
        return connection.calls(CallKind.WAITING).used()
                + connection.calls(CallKind.WATCH).used();
    }

    private long shortCalls() {
        if (usualStreams == Integer.MAX_VALUE) { // until the client has confirmed the first settings
            usualStreams = http2.connection().remote().maxActiveStreams();
        }
        return hasFewStreams ? Math.min(FEW_STREAMS, usualStreams) : usualStreams;
    }

    private void announceStreams() {
        long streams = shortCalls();
        if (usualStreams < Integer.MAX_VALUE) {
            addedStreams = lasting();
            announce(new Http2Settings().maxConcurrentStreams(streams + addedStreams));
        }
    }

    private void announce(Http2Settings settings) {
        ChannelHandlerContext context = connection.http2();
        if (context != null) {
            var _ = http2.encoder().writeSettings(context, settings, context.newPromise());
            context.flush();
        }
    }
}
