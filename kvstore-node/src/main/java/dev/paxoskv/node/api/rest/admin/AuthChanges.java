package dev.paxoskv.node.api.rest.admin;

import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.ProblemException;
import dev.paxoskv.node.statemachine.command.Operation.AuthOperation;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.AuthReply;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.CompletableFuture;

/** Changes of users and roles. */
final class AuthChanges {
    private AuthChanges() {}

    /** Makes a change, and answers with the number of changes until then. */
    static CompletableFuture<JsonObject> make(ClientStore service, AuthOperation change) {
        return service.write(change).thenApply(reply -> switch (reply) {
            case AuthReply done -> new JsonObject().put("auth_revision", Long.toString(done.authRevision()));
            case Reply.Failure failure -> throw new ProblemException(Problem.of(failure));
            case Reply other -> throw new IllegalStateException("a change of users answered " + other);
        });
    }
}
