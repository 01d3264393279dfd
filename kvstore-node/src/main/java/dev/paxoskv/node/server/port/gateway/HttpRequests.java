package dev.paxoskv.node.server.port.gateway;

import dev.paxoskv.node.server.admission.Http2Intake;
import io.grpc.Status;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import org.jspecify.annotations.Nullable;

/**
 * Routes each request that is not a gRPC call, with any version of HTTP.
 *
 * @param gateway serves {@code /v3/} and {@code /v3beta/}; null if this port does not serve them
 * @param rest null if this port does not serve REST
 */
record HttpRequests(
        WebPageGuard guard,
        @Nullable Gateway gateway,
        @Nullable RestRelay rest,
        Probes probes,
        HttpLimits limits) {

    void answer(HttpRequest request, byte[] body, Channel channel, HttpAnswer answer) {
        if (guard.rejects(request, channel.remoteAddress(), answer)) {
            return;
        }
        String uri = request.uri();
        int query = uri.indexOf('?');
        String path = query < 0 ? uri : uri.substring(0, query);
        boolean isCall = (path.startsWith("/v3/") || path.startsWith("/v3beta/"))
                && !request.method().equals(HttpMethod.OPTIONS);
        if (gateway != null && isCall) {
            call(gateway, request, path.substring(path.indexOf('/', 1) + 1), body, channel, answer);
        } else if (isCall) {
            answer.sendText(404, "404 page not found\n");
        } else if (rest != null && RestRelay.serves(path)) {
            rest.answer(request, body, channel, answer);
        } else if (request.method().equals(HttpMethod.POST)
                && Http2Intake.isGrpc(request.headers().get(HttpHeaderNames.CONTENT_TYPE))) {
            answer.sendText(505, "gRPC needs HTTP/2, also between a proxy and this node\n");
        } else {
            probes.answer(request.method(), path, query < 0 ? "" : uri.substring(query + 1), answer);
        }
    }

    private void call(Gateway to, HttpRequest request, String path, byte[] body, Channel channel, HttpAnswer answer) {
        CallHeaders headers = new CallHeaders(request, channel);
        if (GatewaySocket.isRequested(request)) {
            new GatewaySocket(to, path, headers, channel, limits.memory().requests()).open(request, answer);
        } else if (!request.method().equals(HttpMethod.POST)) {
            Gateway.reject(answer, Status.UNIMPLEMENTED.withDescription("Method Not Allowed"));
        } else {
            to.answer(path, body, headers, answer);
        }
    }
}
