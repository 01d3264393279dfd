package dev.paxoskv.node.server.port.gateway;

import dev.paxoskv.node.server.admission.CallAttributes;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.ssl.SslHandler;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** The gRPC metadata and attributes of an HTTP request. The services see its client like a gRPC client. */
record CallHeaders(Metadata metadata, Attributes attributes) {
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    /** Binary values are left out, because no service reads one. gRPC logs a warning for the name {@code connection}. */
    private static final Pattern FORWARDED = Pattern.compile(
            "(?:grpc-metadata-|(?=grpc-timeout$|x-kv-once$))(?!connection$)([\\w.-]+)(?<!-bin)",
            Pattern.CASE_INSENSITIVE);

    CallHeaders(HttpRequest request, Channel channel) {
        this(metadata(request), CallAttributes.of(channel, sessionOf(channel)));
    }

    private static Metadata metadata(HttpRequest request) {
        Metadata metadata = new Metadata();
        for (Map.Entry<String, String> header : request.headers()) {
            Matcher name = FORWARDED.matcher(header.getKey());
            if (name.matches()) {
                metadata.put(Metadata.Key.of(name.group(1), Metadata.ASCII_STRING_MARSHALLER), header.getValue());
            }
        }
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

    /** Returns null for plain text. */
    static @Nullable SSLSession sessionOf(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        return tls == null ? null : tls.engine().getSession();
    }
}
