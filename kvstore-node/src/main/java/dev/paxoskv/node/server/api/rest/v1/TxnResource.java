package dev.paxoskv.node.server.api.rest.v1;

import dev.paxoskv.node.server.admission.MemoryLimits;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.OnceHeader;
import dev.paxoskv.node.server.api.rest.request.ResourceFilters;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.service.KeyValues;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;

/** Transactions. Requests and answers are JSON, whatever media types the client names. */
@Singleton
@Path(ResourceFilters.TRANSACTIONS)
public class TxnResource {
    private final KeyValues keyValues;
    private final int maxOperations;

    TxnResource(Services services) {
        keyValues = services.keyValues();
        maxOperations = services.largestRequest().operations();
    }

    /** Executes a transaction. */
    @POST
    @Produces(MediaType.APPLICATION_JSON)
    @Measured("txn")
    public CompletionStage<byte[]> run(RoutingContext http) {
        Exchange exchange = Exchange.of(http);
        boolean inSession = OnceHeader.read(exchange, exchange.target().requireOnly(OnceHeader.PARAMETER));

        Txn txn = ResourceFilters.parseBody(
                http,
                body -> TxnJson.parse(body, maxOperations),
                parsed -> parsed.compare().size()
                        + parsed.success().size()
                        + parsed.failure().size());
        boolean isRead = txn.isReadOnly() && !inSession;
        if (isRead) {
            exchange.onlyReads();
        }
        // the state machine limits the reply of a write, and the write has already taken effect
        int maxBytes = isRead ? MemoryLimits.forJson() : Integer.MAX_VALUE;
        return keyValues.txn(
                exchange.context(), txn, Consistency.LINEARIZABLE, reply -> TxnJson.write(txn, reply, maxBytes));
    }
}
