package dev.paxoskv.node.api.etcd.http;

import io.grpc.Attributes;
import io.grpc.Metadata;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.ssl.SslHandler;

/** The gRPC metadata and attributes of an HTTP request. The services see its client like a gRPC client. */
record CallHeaders(Metadata metadata, Attributes attributes) {
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    CallHeaders(HttpRequest request, Channel channel) {
        this(metadata(request), attributes(channel));
    }

    private static Metadata metadata(HttpRequest request) {
        Metadata metadata = new Metadata();
        String authorization = request.headers().get(HttpHeaderNames.AUTHORIZATION);
        String protocols = request.headers().get(HttpHeaderNames.SEC_WEBSOCKET_PROTOCOL, "");
        if (authorization == null && protocols.startsWith(GatewaySocket.BEARER + ",")) {
            authorization = protocols.substring(protocols.indexOf(',') + 1).strip(); // etcd takes the token from here
        }
        if (authorization != null) {
            metadata.put(AUTHORIZATION, authorization);
        }
        return metadata;
    }

    private static Attributes attributes(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        return CallAttributes.of(channel, tls == null ? null : tls.engine().getSession());
    }
}
