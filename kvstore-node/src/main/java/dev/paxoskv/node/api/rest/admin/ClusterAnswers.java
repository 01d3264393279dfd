package dev.paxoskv.node.api.rest.admin;

import dev.paxoskv.node.api.admin.Membership;
import dev.paxoskv.node.api.rest.request.Parameters;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.ProblemException;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.replica.ClusterView;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Responses to requests about the cluster. */
final class ClusterAnswers {

    private ClusterAnswers() {}

    /** Returns the cluster as this node knows it; if {@code confirmed}, no older than the request. */
    static CompletableFuture<ClusterView> view(Membership membership, @Nullable String confirmed) {
        return Parameters.flag("confirmed", confirmed)
                ? membership.confirmed().exceptionally(failure -> {
                    throw new ProblemException(Problem.ofRead(failure));
                })
                : CompletableFuture.completedFuture(membership.view());
    }

    /**
     * Returns the response to a completed change.
     *
     * @throws ProblemException if the change failed or its outcome is unknown
     */
    static JsonObject answer(ChangeOutcome outcome) {
        return switch (outcome) {
            case ChangeOutcome.Done done -> ClusterJson.done(done);
            case ChangeOutcome.Rejected rejected -> throw new ProblemException(Problem.of(rejected));
            case ChangeOutcome.Unknown _ -> throw new ProblemException(Problem.ofUnknownChange());
        };
    }
}
