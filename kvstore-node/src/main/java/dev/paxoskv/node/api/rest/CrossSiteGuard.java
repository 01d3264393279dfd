package dev.paxoskv.node.api.rest;

import dev.paxoskv.node.api.rest.request.Exchanges;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.RequestTarget;
import dev.paxoskv.node.api.sites.KnownHosts;
import dev.paxoskv.node.network.GrpcRequests;
import dev.paxoskv.node.service.metrics.RequestMetrics.Recorder;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import org.jspecify.annotations.Nullable;

/**
 * Rejects requests that web pages of other sites make, before any route runs. An administrator's browser can reach nodes
 * that the author of a page cannot, and sends forms and simple requests for any page.
 *
 * <p>Browsers name the origin of a request in {@code Sec-Fetch-Site}, and over plain HTTP only in {@code Origin}. Programs
 * send neither.
 */
@Singleton
public final class CrossSiteGuard {

    /** Runs before all routes. */
    static final int ORDER = RawRoutes.FIRST - 2;

    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    private final KnownHosts hosts;
    private final Exchanges exchanges;
    private final Recorder rejected;

    CrossSiteGuard(KnownHosts hosts, Exchanges exchanges) {
        this.hosts = hosts;
        this.exchanges = exchanges;
        rejected = exchanges.recorder("cross_site");
    }

    void register(@Observes Router router) {
        router.route().order(ORDER).handler(this::check);
    }

    private void check(RoutingContext routing) {
        Problem problem = problemOf(routing.request());
        if (problem == null || GrpcRequests.isCall(routing.request())) {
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
        return isFromThisSite(request, host) || isForConsole(request) ? null : Problem.crossSite();
    }

    private static boolean isForConsole(HttpServerRequest request) {
        return request.method().equals(HttpMethod.GET) && ConsoleFiles.owns(RequestTarget.pathOf(request.uri()));
    }

    private static boolean isFromThisSite(HttpServerRequest request, @Nullable HostAndPort host) {
        String site = request.getHeader("Sec-Fetch-Site");
        if (site != null) {
            return site.equals("same-origin") || site.equals("none") || isFollowedLink(request);
        }
        String origin = request.getHeader(HttpHeaderNames.ORIGIN);
        return origin == null || (host != null && isOriginOf(host, origin));
    }

    /** A link to this node opens a new page, which the page with the link cannot read. */
    private static boolean isFollowedLink(HttpServerRequest request) {
        return request.method().equals(HttpMethod.GET)
                && "navigate".equals(request.getHeader("Sec-Fetch-Mode"))
                && "document".equals(request.getHeader("Sec-Fetch-Dest"));
    }

    private static boolean isOriginOf(HostAndPort host, String origin) {
        int scheme = origin.indexOf("://");
        int defaultPort = origin.startsWith("https:") ? HTTPS_PORT : HTTP_PORT;
        HostAndPort from = scheme < 0 ? null : HostAndPort.parseAuthority(origin.substring(scheme + 3), defaultPort);
        int port = host.port() > 0 ? host.port() : defaultPort;
        return from != null && from.host().equalsIgnoreCase(host.host()) && from.port() == port;
    }
}
