package dev.paxoskv.node.platform.network;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.util.Locale;
import java.util.regex.Pattern;

/** Tells gRPC from REST on the HTTP port. */
public final class GrpcRequests {
    private static final String TYPE = "application/grpc";

    /** Only the packages of the services: the token routes accept any path that begins with their name. */
    private static final Pattern METHOD =
            Pattern.compile("/(etcdserverpb|v3lockpb|v3electionpb|paxoskv|grpc)\\.[\\w.]+/\\w+");

    private GrpcRequests() {}

    /** Whether Quarkus would pass the request to its gRPC server. This includes gRPC-Web. */
    public static boolean claimsGrpc(HttpServerRequest request) {
        return request.version() == HttpVersion.HTTP_2 && typeOf(request).startsWith(TYPE);
    }

    /**
     * Whether the request is a gRPC call of a program. The guards of REST let it pass, because the services check its
     * certificate and login, count it and audit it. A browser sends one of the two headers with every POST, and a page cannot remove them.
     */
    public static boolean isCall(HttpServerRequest request) {
        return claimsGrpc(request)
                && (typeOf(request).equals(TYPE) || typeOf(request).equals(TYPE + "+proto"))
                && request.method().equals(HttpMethod.POST)
                && METHOD.matcher(request.uri()).matches()
                && request.getHeader("Origin") == null
                && request.getHeader("Sec-Fetch-Site") == null;
    }

    private static String typeOf(HttpServerRequest request) {
        String type = request.getHeader("Content-Type");
        return type == null ? "" : type.toLowerCase(Locale.ROOT);
    }
}
