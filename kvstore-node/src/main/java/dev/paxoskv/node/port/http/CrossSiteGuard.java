package dev.paxoskv.node.port.http;

import dev.paxoskv.node.api.rest.ConsoleFiles;
import dev.paxoskv.node.api.rest.request.Exchanges;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.RequestTarget;
import dev.paxoskv.node.port.sites.KnownHosts;
import dev.paxoskv.node.port.sites.WebPages;
import dev.paxoskv.node.service.metrics.RequestMetrics.Recorder;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import io.vertx.ext.web.RoutingContext;
import org.jspecify.annotations.Nullable;

/** Rejects requests that {@linkplain WebPages web pages} of other sites make, before any route runs. */
final class CrossSiteGuard {

    private final KnownHosts hosts;
    private final Exchanges exchanges;
    private final Recorder rejected;

    CrossSiteGuard(KnownHosts hosts, Exchanges exchanges) {
        this.hosts = hosts;
        this.exchanges = exchanges;
        rejected = exchanges.recorder("cross_site");
    }

    void check(RoutingContext routing) {
        Problem problem = problemOf(routing.request());
        if (problem == null) {
            routing.next();
        } else {
            exchanges.of(routing).measuredBy(rejected).end(problem);
        }
    }

    private @Nullable Problem problemOf(HttpServerRequest request) {
        HostAndPort host = request.authority();
        if (host != null && !hosts.contains(host.host())) {
            return Problem.unknownHost(host.host());
        }
        // the files of the console have no data, and their page can explain a proxy that changes the host
        return WebPages.isFromThisSite(request, host) || isForConsole(request) ? null : Problem.crossSite();
    }

    private static boolean isForConsole(HttpServerRequest request) {
        return request.method().equals(HttpMethod.GET) && ConsoleFiles.owns(RequestTarget.pathOf(request.uri()));
    }
}
