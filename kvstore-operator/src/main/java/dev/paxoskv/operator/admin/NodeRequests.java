package dev.paxoskv.operator.admin;

import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.client.internal.wire.ProblemDetails;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.operator.admin.NodeAdmin.Reply;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * Sends each call once to one node, without failover: the planner chooses the node, and the next reconciliation decides
 * whether to repeat the call. Thread-safe.
 */
final class NodeRequests {

    private static final Logger LOG = Logger.getLogger(NodeRequests.class);

    private final SilentNodes silent = new SilentNodes(InstantSource.system(), LOG::warn);
    private final NodeClients clients;
    private final Duration readTimeout;
    private final Duration changeTimeout;
    private final int port;

    NodeRequests(Duration timeout, int port) {
        this.readTimeout = timeout;
        this.changeTimeout = timeout.multipliedBy(3);
        this.clients = new NodeClients(timeout, changeTimeout.multipliedBy(2), port, InstantSource.system());
        this.port = port;
    }

    /** Reads a record from a node. The result is empty if the node does not answer with status 200 and such a record. */
    <T extends Record> CompletableFuture<Optional<T>> getAsync(NodeAddress node, Call call, Class<T> type) {
        return exchange(node, call, readTimeout)
                .thenApply(answer -> answer.status() == 200 ? Optional.of(answer.as(type)) : Optional.<T>empty())
                .exceptionally(_ -> Optional.empty());
    }

    /** Like {@link #getAsync}, but waits for the result. */
    <T extends Record> Optional<T> get(NodeAddress node, Call call, Class<T> type) {
        return getAsync(node, call, type).join();
    }

    /** Sends a change. */
    Reply send(NodeAddress node, Call call) {
        try {
            Answer answer = exchange(node, call, changeTimeout).get();
            return answer.isSuccess() ? Reply.DONE : Reply.rejected(problem(answer));
        } catch (ExecutionException e) {
            return Reply.rejected("no answer: " + e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Reply.rejected("interrupted");
        }
    }

    /** The limit covers the whole call. The client's own timeout starts again with each part of a large response. */
    private CompletableFuture<Answer> exchange(NodeAddress node, Call call, Duration limit) {
        RestClient client = clients.of(node);
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        Thread sender = Thread.startVirtualThread(() -> {
            try {
                answer.complete(client.ask(clients.endpoint(node), call));
            } catch (IOException | RuntimeException failure) {
                answer.completeExceptionally(failure);
            }
        });
        String address = Hosts.join(node.host(), port);
        return answer.orTimeout(limit.toNanos(), TimeUnit.NANOSECONDS).whenComplete((_, failure) -> {
            if (failure == null) {
                silent.answered(address);
            } else {
                silent.failed(address, failure.toString());
                sender.interrupt(); // closes the connection
            }
        });
    }

    /** The code and the detail of an error response, for users. */
    private static String problem(Answer answer) {
        String status = "status " + answer.status();
        try {
            ProblemDetails problem = Wire.read(answer.body(), ProblemDetails.class);
            return (problem.code().isEmpty() ? status : problem.code()) + ": " + problem.detail();
        } catch (IllegalArgumentException otherFormat) {
            return status;
        }
    }
}
