package dev.paxoskv.node.api.rest.v1;

import dev.paxoskv.node.api.limits.MemoryLimits;
import dev.paxoskv.node.api.rest.request.Exchange;
import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.service.Services;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import io.vertx.core.buffer.Buffer;
import jakarta.ws.rs.core.MediaType;

/**
 * Transactions: {@code POST /api/v1/txn}. A raw route, because its body has any Content-Type, and is far larger than resources
 * accept.
 */
public record TxnRoute(Services services) {
    /** Keys and values of a request are limited to 1.5 MiB; base64 and escapes make the body longer. */
    private static final int MAX_BODY_BYTES = 4 << 20;

    /** Executes a transaction. */
    public void run(Exchange exchange) {
        exchange.readBody(MAX_BODY_BYTES, body -> {
            exchange.target().requireOnly();
            Txn txn = TxnJson.parse(body);
            if (txn.isReadOnly()) {
                exchange.onlyReads();
            }
            // the state machine limits the reply of a write, and the write has already taken effect
            int maxBytes = txn.isReadOnly() ? MemoryLimits.forJson() : Integer.MAX_VALUE;
            exchange.when(
                    services.keyValues()
                            .txn(
                                    exchange.context(),
                                    txn,
                                    Consistency.LINEARIZABLE,
                                    reply -> TxnJson.write(txn, reply, maxBytes)),
                    json -> exchange.end(MediaType.APPLICATION_JSON, Buffer.buffer(json)));
        });
    }
}
