package dev.paxoskv.node.tools.follow;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.paxoskv.client.internal.http.Endpoints;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;

/**
 * A node checks the header {@code Host} of requests to its JSON gateway, but not of gRPC calls, so only such a request shows
 * whether it knows a name. Java's HTTP client cannot set that header.
 */
final class GatewayProbe {
    private static final String MISDIRECTED = "HTTP/1.1 421";

    private GatewayProbe() {}

    /** Asks only without TLS, because a node knows all names of its certificate. */
    static boolean rejectsHost(URI node, URI name, Duration timeout) throws IOException {
        if (Endpoints.isSecure(name)) {
            return false;
        }
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(Endpoints.host(node), Endpoints.port(node)), (int) timeout.toMillis());
            socket.setSoTimeout((int) timeout.toMillis());
            String request = "POST /v3/cluster/member/list HTTP/1.1\r\nHost: " + name.getRawAuthority()
                    + "\r\nConnection: close\r\nContent-Length: 2\r\n\r\n{}";
            socket.getOutputStream().write(request.getBytes(US_ASCII));
            return new String(socket.getInputStream().readNBytes(MISDIRECTED.length()), US_ASCII).equals(MISDIRECTED);
        }
    }
}
