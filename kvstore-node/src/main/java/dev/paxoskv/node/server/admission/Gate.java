package dev.paxoskv.node.server.admission;

import dev.paxoskv.node.platform.network.Refusals;
import dev.paxoskv.node.server.replica.request.Limit;
import io.netty.channel.Channel;

/**
 * What a request passes before a service executes it, in order, on each of the seven paths: gRPC on the client port and on the
 * HTTP port, the JSON gateway, REST on the client port, raw routes, token routes and resources.
 *
 * <ol>
 *   <li>Its connection is {@linkplain #accept accepted}.
 *   <li>Its head passes each {@link Check}. The ports build their chains of handlers from that enum.
 *   <li>A large body waits for room: in an {@link Http2Intake}, or with HTTP/1.1 as an {@link ArrivingBody}.
 *   <li>The decoded request waits for its turn in the fair queues.
 *   <li>A large answer waits for room before it is made: see {@link CallMemory}.
 * </ol>
 *
 * <p><b>A node delays.</b> It rejects a request only before its execution, and only if it can never fit, if an administrator's
 * limit says so, or if memory is full and the sender cannot be made to wait. The fate of other requests is never a reason. Work is
 * dropped when its client gives up, or when the node makes no progress. Each rejection counts for a {@link Limit}.
 */
public record Gate(PortBudgets budgets, Rejections rejections) {
    /** The checks of the head of a request, in their order. */
    public enum Check {
        /** It names a known host, and is not from a foreign web page. */
        ORIGIN,
        /** The port has a place for one more call of its {@link CallKind}. */
        CALLS,
        /** The node belongs to its cluster, and has a leader if the client asks for one. */
        STANDING,
        /** The certificate of the client is valid, and present if one is required. */
        CERTIFICATE,
        /** The client is identified. The services check its permissions. */
        LOGIN
    }

    /** Counts a connection that has no event loop yet. Closes it and returns false if the port or the node has too many. */
    public boolean accept(Channel accepted) {
        ClientConnection connection = ClientConnection.of(accepted).reportingTo(rejections);
        if (budgets.admit(connection)) {
            Refusals.watchTls(accepted);
            return true;
        }
        connection.rejected(Limit.CONNECTIONS);
        Refusals.log(accepted, Limit.CONNECTIONS.cause());
        connection.scope().end();
        if (!accepted.isRegistered()) { // only a channel with an event loop can be closed
            var _ = accepted.parent().eventLoop().register(accepted);
        }
        var _ = accepted.close();
        return false;
    }
}
