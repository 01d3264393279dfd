package dev.paxoskv.node.server.port.http;

import dev.paxoskv.node.platform.network.HttpChannels;
import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Exchanges;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Recorder;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLSession;

/** Rejects clients whose certificate is revoked, or that lack a required one, before they can log in. */
final class CertificateGuard {

    /** Probes and scrapers have no certificate. The paths must match exactly, so that none can lead to another route. */
    private static final Set<String> OPEN = Set.of(
            "/version",
            "/health",
            "/livez",
            "/readyz",
            "/q/health",
            "/q/health/live",
            "/q/health/ready",
            "/q/health/started",
            "/q/metrics");

    private final NodeTls tls;
    private final Exchanges exchanges;
    private final Recorder logins;

    CertificateGuard(NodeTls tls, Exchanges exchanges) {
        this.tls = tls;
        this.exchanges = exchanges;
        logins = exchanges.recorder("login");
    }

    void check(RoutingContext routing) {
        HttpServerRequest request = routing.request();

        SSLSession session = HttpChannels.sessionOf(request);
        Exchange exchange = exchanges.of(routing);
        exchange.connection().credentials().follow(tls, session);
        exchange.leaveIfCertificateLapsed();
        Optional<String> rejection = tls.rejectionOf(session);
        if (rejection.isEmpty() || OPEN.contains(RequestTarget.pathOf(request.uri()))) {
            routing.next();
        } else {
            exchange.connection().refused(rejection.get());
            Problem problem = Problem.certificateRejected(rejection.get());
            exchange.measuredBy(logins).end(problem);
        }
    }
}
