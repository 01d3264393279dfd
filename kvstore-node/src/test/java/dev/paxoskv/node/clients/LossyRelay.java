package dev.paxoskv.node.clients;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.paxoskv.node.cluster.Member;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/** Relays HTTP to a member, and closes the connection instead of passing on some results of exactly-once writes. */
final class LossyRelay implements AutoCloseable {
    private static final Pattern RESULT = Pattern.compile("(?i)\r\nX-KV-Result: ");

    private final Member member;
    private final int period;
    private final ServerSocket server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicInteger results = new AtomicInteger();

    /** Drops the first result, and from then on one in each period. */
    LossyRelay(Member member, int period) {
        this.member = member;
        this.period = period;
        try {
            server = new ServerSocket(
                    0, 1000, InetAddress.getByName(member.ports().host()));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        threads.execute(this::accept);
    }

    String url() {
        return "http://" + member.ports().host() + ":" + server.getLocalPort();
    }

    int dropped() {
        return Math.ceilDiv(results.get(), period);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = server.accept();
                threads.execute(() -> relay(client));
            }
        } catch (IOException closed) {
            // the test is over
        }
    }

    private void relay(Socket client) {
        try (client;
                Socket node = new Socket(member.ports().host(), member.ports().http())) {
            client.setTcpNoDelay(true);
            node.setTcpNoDelay(true);
            threads.execute(() -> passRequests(client, node));
            passResponses(node.getInputStream(), client.getOutputStream());
        } catch (IOException ended) {
            // the member is down, or the client has left
        }
    }

    private static void passRequests(Socket client, Socket node) {
        try (node) {
            client.getInputStream().transferTo(node.getOutputStream());
        } catch (IOException ended) {
            // closing ends the other direction too
        }
    }

    /** A node writes the head of a response at once. */
    private void passResponses(InputStream node, OutputStream client) throws IOException {
        byte[] buffer = new byte[8192];
        for (int count = node.read(buffer); count > 0; count = node.read(buffer)) {
            if (RESULT.matcher(new String(buffer, 0, count, ISO_8859_1)).find()
                    && results.getAndIncrement() % period == 0) {
                return;
            }
            client.write(buffer, 0, count);
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
    }
}
