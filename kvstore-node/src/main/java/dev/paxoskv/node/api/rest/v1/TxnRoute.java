package dev.paxoskv.node.api.rest.v1;

import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.limits.MemoryLimits;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.api.rest.request.BodyBudget;
import dev.paxoskv.node.api.rest.request.BodyReader;
import dev.paxoskv.node.api.rest.request.Exchange;
import dev.paxoskv.node.api.rest.request.HttpWorkers;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.ProblemException;
import dev.paxoskv.node.api.rest.request.RequestTarget;
import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.TxnReply;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Transactions: {@code POST /api/v1/txn}. Transactions that only read do not go through the log. */
@Singleton
public final class TxnRoute {
    public static final String PATH = "/api/v1/txn";

    /** Keys and values of a request are limited to 1.5 MiB; base64 and escapes make the body longer. */
    private static final int MAX_BODY_BYTES = 4 << 20;

    /** The state machine limits the reply of a write, and the write has already taken effect. */
    private static final int MAX_WRITE_ANSWER_BYTES = Integer.MAX_VALUE;

    private final ClientStore service;
    private final BodyBudget budget;
    private final HttpWorkers workers;
    private final Recorder txns;

    TxnRoute(ClientStore service, BodyBudget budget, HttpWorkers workers, RequestMetrics metrics) {
        this.service = service;
        this.budget = budget;
        this.workers = workers;
        txns = metrics.recorder("rest", "txn");
    }

    public void handle(RoutingContext routing) {
        Exchange exchange = new Exchange(routing, txns);
        HttpMethod method = routing.request().method();
        if (method.equals(HttpMethod.POST)) {
            BodyReader.read(
                    exchange.request(),
                    MAX_BODY_BYTES,
                    budget,
                    body -> exchange.attempt(
                            () -> run(exchange, body), failure -> fail(exchange, Problem.of(failure), failure)),
                    problem -> exchange.end(problem, service.status()));
        } else {
            exchange.response().putHeader(HttpHeaderNames.ALLOW, "POST");
            exchange.end(Problem.methodNotAllowed(method.name(), "POST"), service.status());
        }
    }

    private void run(Exchange exchange, byte[] body) {
        RequestTarget.of(exchange.request().uri()).requireOnly(Set.of());
        Txn txn = TxnJson.parse(body);
        if (txn.isReadOnly()) {
            exchange.when(
                    service.read(Consistency.LINEARIZABLE)
                            .thenCompose(view -> CompletableFuture.supplyAsync(
                                    () -> answer(txn, view.read(txn), MemoryLimits.forJson()), workers::run)),
                    json -> end(exchange, json),
                    failure -> fail(exchange, Problem.ofRead(failure), failure));
        } else {
            exchange.when(
                    service.write(txn),
                    reply -> end(exchange, answer(txn, reply, MAX_WRITE_ANSWER_BYTES)),
                    failure -> fail(exchange, Problem.of(failure), failure));
        }
    }

    private static void end(Exchange exchange, byte[] json) {
        exchange.end(200, "application/json", Buffer.buffer(json));
    }

    private static byte[] answer(Txn txn, Reply reply, int maxBytes) {
        return switch (reply) {
            case TxnReply done -> TxnJson.write(txn, done, maxBytes);
            case Reply.Failure failure -> throw new ProblemException(Problem.of(failure));
            default -> throw new IllegalStateException("unexpected reply to a transaction: " + reply);
        };
    }

    private void fail(Exchange exchange, Problem problem, Throwable failure) {
        exchange.end(Exchange.logged(problem, failure), service.status());
    }
}
