package dev.paxoskv.node.server.port.gateway;

import dev.paxoskv.node.server.admission.CallAttributes;
import dev.paxoskv.node.server.port.sites.KnownHosts;
import dev.paxoskv.node.server.port.sites.WebPages;
import dev.paxoskv.node.server.service.audit.AuditLog;
import dev.paxoskv.node.server.service.audit.AuditedRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import java.net.SocketAddress;

/**
 * Rejects requests that browsers make for {@linkplain WebPages web pages}, and records them in the audit log.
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
        if (WebPages.isFromAnyPage(request, GatewaySocket.isRequested(request))) {
            reject(request, client, answer, 403, "web pages must not use this port\n");
            return true;
        }
        return false;
    }

    private void reject(HttpRequest request, SocketAddress client, HttpAnswer answer, int status, String text) {
        new AuditedRequest(audit, "etcd", CallAttributes.text(client), request.method() + " " + request.uri())
                .ended(Integer.toString(status), true);
        answer.sendText(status, text);
    }
}
