package dev.paxoskv.node.server.port.http;

import dev.paxoskv.node.platform.network.GrpcRequests;
import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.server.admission.Gate;
import dev.paxoskv.node.server.api.rest.request.Exchanges;
import dev.paxoskv.node.server.port.sites.KnownHosts;
import dev.paxoskv.node.server.service.Services;
import io.vertx.core.Handler;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

/** The checks of the {@link Gate} as the first route of the HTTP server: for raw routes, token routes and resources. */
@Singleton
final class HttpGate {
    private final RequestLimits limits;
    private final CrossSiteGuard origins;
    private final CertificateGuard certificates;
    private final LoginGuard logins;

    HttpGate(RequestLimits limits, Services services, Exchanges exchanges, KnownHosts hosts, NodeTls tls) {
        this.limits = limits;
        origins = new CrossSiteGuard(hosts, services, exchanges);
        certificates = new CertificateGuard(tls, exchanges);
        logins = new LoginGuard(services, exchanges);
    }

    /** A route with a path would reject invalid escapes before the routes that explain them. gRPC calls have their own chain. */
    void register(@Observes Router router, HttpDrain drain, KubeletProbes probes) {
        Route gate =
                router.route().order(Integer.MIN_VALUE).handler(limits::track).handler(drain::track);
        for (Gate.Check check : Gate.Check.values()) {
            Handler<RoutingContext> handler = switch (check) {
                case ORIGIN -> origins::check;
                case CALLS -> limits::check;
                // only probes wait here: the services answer for a node that is out, and can say why
                case STANDING -> probes::track;
                case CERTIFICATE -> certificates::check;
                case LOGIN -> logins::check;
            };
            gate.handler(routing -> {
                if (GrpcRequests.isCall(routing.request())) {
                    routing.next();
                } else {
                    handler.handle(routing);
                }
            });
        }
    }
}
