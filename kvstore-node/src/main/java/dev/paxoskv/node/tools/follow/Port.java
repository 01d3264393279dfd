package dev.paxoskv.node.tools.follow;

import dev.paxoskv.client.internal.http.Endpoints;
import dev.paxoskv.node.platform.scope.Parallel;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** What an attempt to open a TCP connection shows. */
enum Port {
    OPEN,
    /** The host has answered that nothing listens. */
    CLOSED,
    /** A timeout, an unknown name or a missing route, which proves nothing. */
    SILENT;

    static Port at(URI address, Duration timeout) {
        try {
            return at(List.of(InetAddress.getAllByName(Endpoints.host(address))), Endpoints.port(address), timeout);
        } catch (UnknownHostException _) {
            return SILENT;
        }
    }

    /** Tries all addresses of a name. Only those of the preferred IP version must refuse, because the other often has no route. */
    static Port at(List<InetAddress> hosts, int port, Duration timeout) {
        int preferred = hosts.getFirst().getAddress().length;
        List<Port> all = Parallel.map(hosts.stream(), host -> {
            Port found = connect(new InetSocketAddress(host, port), timeout);
            return found == SILENT && host.getAddress().length != preferred ? CLOSED : found;
        });
        if (all.contains(OPEN)) {
            return OPEN;
        }
        return all.contains(SILENT) ? SILENT : CLOSED;
    }

    private static Port connect(InetSocketAddress address, Duration timeout) {
        long start = System.nanoTime();
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(address, (int) timeout.toMillis());
            return OPEN;
        } catch (ConnectException failed) {
            // the system's own timeout has the same class and a translated text, but takes at least a second
            return System.nanoTime() - start < TimeUnit.SECONDS.toNanos(1)
                            || String.valueOf(failed.getMessage()).contains("refused")
                    ? CLOSED
                    : SILENT;
        } catch (IOException _) {
            return SILENT;
        }
    }

    /** Returns whether an address means something else on each machine. */
    static boolean isLocal(URI address) {
        InetAddress host = new InetSocketAddress(Endpoints.host(address), 0).getAddress();
        return host != null && (host.isLoopbackAddress() || host.isAnyLocalAddress());
    }
}
