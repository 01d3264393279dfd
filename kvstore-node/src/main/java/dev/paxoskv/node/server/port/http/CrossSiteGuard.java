package dev.paxoskv.node.server.port.http;

import dev.paxoskv.node.platform.network.HttpChannels;
import dev.paxoskv.node.server.api.rest.ConsoleFiles;
import dev.paxoskv.node.server.api.rest.request.Exchanges;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.server.port.sites.KnownHosts;
import dev.paxoskv.node.server.port.sites.WebPages;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Recorder;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import io.vertx.ext.web.RoutingContext;
import org.jspecify.annotations.Nullable;

/** Rejects requests that {@linkplain WebPages web pages} of other sites make, before any route runs. */
final class CrossSiteGuard {

    private final KnownHosts hosts;
    private final KnownHosts openHosts;
    private final Services services;
    private final Exchanges exchanges;
    private final Recorder rejected;

    CrossSiteGuard(KnownHosts hosts, Services services, Exchanges exchanges) {
        this.hosts = hosts;
        openHosts = hosts.forRest();
        this.services = services;
        this.exchanges = exchanges;
        rejected = exchanges.recorder("cross_site");
    }

    void check(RoutingContext routing) {
        Problem problem = problemOf(routing);
        if (problem == null) {
            routing.next();
        } else {
            exchanges.of(routing).measuredBy(rejected).end(problem);
        }
    }

    private @Nullable Problem problemOf(RoutingContext routing) {
        HttpServerRequest request = routing.request();
        HostAndPort host = request.authority();
        if (host != null && !hosts.contains(host.host())) {
            return Problem.unknownHost(host.host(), "allowed-hosts");
        }
        if (host != null && !openHosts.contains(host.host()) && isOpenToPages(routing)) {
            return services.status().state() == NodeStatus.State.SERVING
                    ? Problem.unknownHost(host.host(), "rest-allowed-hosts")
                    : Problem.loginsUnknown();
        }
        // the files of the console have no data, and their page can explain a proxy that changes the host
        return WebPages.isFromThisSite(request, host) || isForConsole(request) ? null : Problem.crossSite();
    }

    /** A page under a rebound name cannot verify the node's certificate, and has no login. */
    private boolean isOpenToPages(RoutingContext routing) {
        return HttpChannels.sessionOf(routing.request()) == null
                && !services.logins().areRequired()
                && !LoginGuard.isPublic(exchanges.of(routing));
    }

    private static boolean isForConsole(HttpServerRequest request) {
        return request.method().equals(HttpMethod.GET) && ConsoleFiles.owns(RequestTarget.pathOf(request.uri()));
    }
}
