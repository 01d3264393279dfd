package dev.paxoskv.node.platform.network;

import dev.paxoskv.client.internal.input.Hosts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A socket on which a server listens.
 *
 * @param host the name or the address of an interface, or the path of a Unix socket
 * @param port a port, 0 for any free one, or {@link #UNIX}
 */
public record Listener(String host, int port, Security security) {
    /** The port of a Unix socket. */
    public static final int UNIX = -1;

    /** The bits of a file's mode that tell its type, and their value for a socket. */
    private static final int FILE_TYPE = 0xF000;

    private static final int SOCKET = 0xC000;

    /** What a connection can begin with. */
    public enum Security {
        /** Plain text, even if the node has a certificate. */
        PLAIN,
        /** What the TLS settings of the node say. */
        TLS,
        /** Either of them. */
        BOTH
    }

    public boolean isUnix() {
        return port == UNIX;
    }

    /**
     * Returns the host to bind. Java reads {@code 0.0.0.0} as all interfaces of both address families, but rejects {@code [::]}
     * if IPv6 is switched off.
     */
    public String bindHost() {
        return !isUnix() && Hosts.isWildcard(host) ? "0.0.0.0" : host;
    }

    /** Resolves the host. */
    public SocketAddress address() {
        return isUnix() ? Sockets.unixAddress(host) : new InetSocketAddress(bindHost(), port);
    }

    /** Whether the two cannot be open at the same time, because they name one socket. */
    public boolean isSameSocket(Listener other) {
        return port != 0
                && port == other.port
                && (isUnix() ? host.equals(other.host) : Hosts.same(bindHost(), other.bindHost()));
    }

    /** Returns why no port of the host can be opened; empty if the host is an address of this machine. */
    public Optional<String> missingAddress() {
        if (isUnix()) {
            return Optional.empty();
        }
        InetSocketAddress anyPort = new InetSocketAddress(bindHost(), 0);
        if (anyPort.isUnresolved()) {
            return Optional.of("there is no such host");
        }
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(anyPort);
            return Optional.empty();
        } catch (IOException failure) {
            return Optional.of(String.valueOf(failure.getMessage()));
        }
    }

    /**
     * Checks that the socket can be opened, and removes a Unix socket that a killed process has left behind. Netty would
     * replace any file at that path.
     *
     * @throws IOException if it is in use
     */
    public void requireFree() throws IOException {
        if (!isUnix()) {
            try (ServerSocket socket = new ServerSocket()) {
                socket.setReuseAddress(true); // allows connections of an earlier run in TIME_WAIT
                socket.bind(address());
            }
        } else if (Files.exists(Path.of(host), LinkOption.NOFOLLOW_LINKS)) {
            removeUnused(Path.of(host));
        }
    }

    private static void removeUnused(Path file) throws IOException {
        if (((Integer) Files.getAttribute(file, "unix:mode", LinkOption.NOFOLLOW_LINKS) & FILE_TYPE) != SOCKET) {
            throw new IOException("the file exists and is not a socket");
        }
        try {
            SocketChannel.open(UnixDomainSocketAddress.of(file)).close();
        } catch (ConnectException _) {
            Files.delete(file);
            return;
        }
        throw new IOException("Address already in use");
    }

    @Override
    public String toString() {
        return isUnix() ? "unix://" + host : Hosts.join(host, port);
    }
}
