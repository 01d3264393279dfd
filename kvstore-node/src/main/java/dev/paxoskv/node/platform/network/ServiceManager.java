package dev.paxoskv.node.platform.network;

import io.netty.channel.ChannelException;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jboss.logging.Logger;

/** Reports to systemd, which stops a service that does not say in time that it is ready, or that it is still alive. */
public final class ServiceManager {
    private static final Logger LOG = Logger.getLogger(ServiceManager.class);

    private ServiceManager() {}

    /** Reports that the node is ready, if systemd waits for that. It does not block, and only logs a failure. */
    public static void reportReady() {
        String address = System.getenv().getOrDefault("NOTIFY_SOCKET", "");
        if (address.isEmpty()) {
            return;
        }
        try {
            send(address, "READY=1");
        } catch (IOException | ChannelException failure) {
            LOG.warnf("cannot tell systemd at %s that the node is ready; use Type=exec: %s", address, failure);
        }
    }

    /** The address is a path, or an abstract name after an at sign. The JDK has no Unix sockets for datagrams. */
    static void send(String address, String state) throws IOException {
        if (!Epoll.isAvailable()) {
            throw new IOException("Netty's library for Linux is not loaded");
        }
        byte[] message = state.getBytes(StandardCharsets.US_ASCII);
        Socket socket = Socket.newSocketDomainDgram();
        try {
            socket.connect(new DomainSocketAddress(address.replaceFirst("^@", "\0")));
            if (socket.write(ByteBuffer.allocateDirect(message.length).put(message), 0, message.length) == 0) {
                throw new IOException("the socket is full");
            }
        } finally {
            socket.close();
        }
    }
}
