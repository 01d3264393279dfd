package dev.paxoskv.node.server.port.sites;

import dev.paxoskv.client.internal.input.Hosts;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import org.jspecify.annotations.Nullable;

/**
 * Which requests of web pages each port rejects. An administrator's browser can reach nodes that the author of a page cannot,
 * and sends forms and simple requests for any page.
 *
 * <p>Browsers name the origin of a request in {@code Sec-Fetch-Site}, and over plain HTTP only in {@code Origin}. Programs
 * send neither.
 */
public final class WebPages {
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    private WebPages() {}

    /** The HTTP port serves its own pages, and programs. */
    public static boolean isFromThisSite(HttpServerRequest request, @Nullable HostAndPort host) {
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
        return from != null && Hosts.same(from.host(), host.host()) && from.port() == port;
    }

    /** The gRPC port serves no page at all. */
    public static boolean isFromAnyPage(HttpRequest request, boolean opensWebSocket) {
        return (request.headers().contains(HttpHeaderNames.ORIGIN) && !(opensWebSocket && isFromThisPort(request)))
                || !request.headers().get("Sec-Fetch-Site", "none").equals("none");
    }

    /** Some libraries for WebSocket send the server as the origin. No page has that origin, because this port serves none. */
    private static boolean isFromThisPort(HttpRequest request) {
        String origin = request.headers().get(HttpHeaderNames.ORIGIN, "");
        String host = request.headers().get(HttpHeaderNames.HOST, "");
        return host.matches(".+:\\d+")
                && origin.matches("https?://.+")
                && Hosts.sameAddress(origin.substring(origin.indexOf("://") + 3), host);
    }
}
