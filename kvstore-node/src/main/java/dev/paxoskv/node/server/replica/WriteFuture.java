package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.server.replica.request.RequestFuture;
import dev.paxoskv.node.statemachine.command.Reply;

/**
 * The answer to a write. Once the core has started the write, it cannot be canceled, because it loads the cluster until it ends.
 * Otherwise, clients that give up early could put any amount of work into the log.
 */
final class WriteFuture extends RequestFuture<Reply> {
    @Override
    public boolean cancel(boolean mayInterrupt) {
        return !isTaken() && super.cancel(mayInterrupt);
    }
}
