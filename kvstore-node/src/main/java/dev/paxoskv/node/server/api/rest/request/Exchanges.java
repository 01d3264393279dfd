package dev.paxoskv.node.server.api.rest.request;

import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.service.metrics.RequestMetrics;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Recorder;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Gives each request of the HTTP port its {@link Exchange}. */
@Singleton
public final class Exchanges {
    private final Services services;
    private final RequestMetrics metrics;
    private final BodyBudget budget;
    private final Map<String, Recorder> recorders = new ConcurrentHashMap<>();

    public Exchanges(Services services, RequestMetrics metrics, BodyBudget budget) {
        this.services = services;
        this.metrics = metrics;
        this.budget = budget;
    }

    /** Returns the exchange of a request. The first call creates it, on the event loop. */
    public Exchange of(RoutingContext routing) {
        Exchange known = routing.get(Exchange.KEY);
        return known == null ? new Exchange(routing, services, budget) : known;
    }

    /** Returns the metrics of an operation of {@code /api/v1}. */
    public Recorder recorder(String operation) {
        return recorder("rest", operation);
    }

    /** Returns the metrics of an operation of an interface. */
    public Recorder recorder(String api, String operation) {
        return recorders.computeIfAbsent(api + " " + operation, _ -> metrics.recorder(api, operation));
    }

    int maxTransactionBytes() {
        return services.largestRequest().jsonBytes();
    }
}
