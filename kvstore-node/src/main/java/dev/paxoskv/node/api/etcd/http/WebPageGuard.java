package dev.paxoskv.node.api.etcd.http;

import dev.paxoskv.node.api.sites.KnownHosts;
import dev.paxoskv.node.service.audit.AuditLog;
import dev.paxoskv.node.service.audit.AuditedRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import java.net.SocketAddress;

/**
 * Rejects requests that browsers make for web pages, and records them in the audit log. An administrator's browser can reach nodes
 * that the author of a page cannot.
 *
 * @param hosts the host names that clients may use
 * @param audit records rejected requests
 */
public record WebPageGuard(KnownHosts hosts, AuditLog audit) {

    /** Answers a request if it is rejected, and returns whether it is. */
    boolean rejects(HttpRequest request, SocketAddress client, HttpAnswer answer) {
        String host = request.headers().get(HttpHeaderNames.HOST, "");
        if (!hosts.containsHostOf(host)) {
            String text = "unknown host name " + host + "; add it to the setting paxoskv.allowed-hosts\n";
            reject(request, client, answer, 421, text);
            return true;
        }
        if (isFromWebPage(request)) {
            reject(request, client, answer, 403, "web pages must not use this port\n");
            return true;
        }
        return false;
    }

    /** Browsers send one of these headers with every request of a page to another site; programs do not. */
    private static boolean isFromWebPage(HttpRequest request) {
        return (request.headers().contains(HttpHeaderNames.ORIGIN) && !isSocketFromThisPort(request))
                || !request.headers().get("Sec-Fetch-Site", "none").equals("none");
    }

    /** Some libraries for WebSocket send the server as the origin. No page has that origin, because this port serves none. */
    private static boolean isSocketFromThisPort(HttpRequest request) {
        String origin = request.headers().get(HttpHeaderNames.ORIGIN, "");
        String host = request.headers().get(HttpHeaderNames.HOST, "");
        return GatewaySocket.isRequested(request)
                && host.matches(".+:\\d+")
                && (origin.equals("http://" + host) || origin.equals("https://" + host));
    }

    private void reject(HttpRequest request, SocketAddress client, HttpAnswer answer, int status, String text) {
        new AuditedRequest(audit, "etcd", CallAttributes.text(client), request.method() + " " + request.uri())
                .ended(Integer.toString(status), true);
        answer.sendText(status, text);
    }
}
