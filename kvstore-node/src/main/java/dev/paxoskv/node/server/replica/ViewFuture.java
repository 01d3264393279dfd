package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.server.replica.request.RequestFuture;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Principal;

/** The answer to a read: the state with the rights of its reader. */
final class ViewFuture extends RequestFuture<ReadView> {
    private final Principal reader;

    ViewFuture(Principal reader) {
        this.reader = reader;
    }

    @Override
    public boolean complete(ReadView view) {
        return super.complete(view.as(reader));
    }
}
