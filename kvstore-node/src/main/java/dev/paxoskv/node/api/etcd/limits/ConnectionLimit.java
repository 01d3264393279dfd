package dev.paxoskv.node.api.etcd.limits;

import dev.paxoskv.node.api.limits.GrpcDoor;
import dev.paxoskv.node.api.limits.PortBudgets;
import dev.paxoskv.node.network.Sockets;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/** Closes new connections of a port at once while it has too many. The first handler of the port. */
public final class ConnectionLimit extends ChannelInboundHandlerAdapter {
    private final PortBudgets budgets;
    private final GrpcDoor door;

    public ConnectionLimit(PortBudgets budgets, GrpcDoor door) {
        this.door = door;
        this.budgets = budgets;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        Channel connection = (Channel) accepted;
        if (budgets.admit(connection)) {
            Sockets.readInTurns(connection);
            door.accepted(connection);
            context.fireChannelRead(connection);
        }
    }
}
