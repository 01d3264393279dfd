package dev.paxoskv.node.server.port.grpc;

import dev.paxoskv.node.platform.network.Sockets;
import dev.paxoskv.node.platform.network.TcpKeepalive;
import dev.paxoskv.node.server.admission.Gate;
import dev.paxoskv.node.server.admission.GrpcDoor;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/** Closes new connections of a port at once while it has too many. The first handler of the port. */
public final class ConnectionLimit extends ChannelInboundHandlerAdapter {
    private final Gate gate;
    private final GrpcDoor door;

    public ConnectionLimit(Gate gate, GrpcDoor door) {
        this.door = door;
        this.gate = gate;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        Channel connection = (Channel) accepted;
        if (gate.accept(connection)) {
            Sockets.readInTurns(connection);
            TcpKeepalive.enable(connection);
            door.accepted(connection);
            context.fireChannelRead(connection);
        }
    }
}
