package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.server.replica.request.Limit;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.concurrent.CompletableFuture;

/** The writes that a node makes itself while clients wait for them. */
public final class OwnWrites {
    /** Each attempt takes a round of the log, and frees the replies that the node has received before it. */
    private static final int MAX_ATTEMPTS = 100;

    private OwnWrites() {}

    /** Executes an operation. If the stored replies of the node's session are full, it had no effect, and is proposed again. */
    public static CompletableFuture<Reply> write(ReplicatedStore node, Operation operation) {
        return write(node, operation, 1);
    }

    private static CompletableFuture<Reply> write(ReplicatedStore node, Operation operation, int attempt) {
        return node.write(operation).thenCompose(reply -> {
            if (!(reply instanceof Reply.Failure failure) || failure.code() != ErrorCode.TOO_MANY_REQUESTS) {
                return CompletableFuture.completedFuture(reply);
            }
            if (attempt == MAX_ATTEMPTS) {
                throw Limit.NO_PROGRESS.rejection();
            }
            return write(node, operation, attempt + 1);
        });
    }
}
