package dev.paxoskv.node.server.port.gateway;

import dev.paxoskv.node.server.admission.MemoryLimits;
import dev.paxoskv.node.server.admission.PortBudgets;
import dev.paxoskv.node.server.api.etcd.ElementLimits;

/**
 * The limits for the HTTP requests of a port.
 *
 * @param streams the concurrent requests and gRPC calls of a connection with HTTP/2
 * @param bodyBytes the size of a request
 */
public record HttpLimits(PortBudgets budgets, int streams, int bodyBytes, ElementLimits elements) {
    MemoryLimits memory() {
        return budgets.memory();
    }
}
