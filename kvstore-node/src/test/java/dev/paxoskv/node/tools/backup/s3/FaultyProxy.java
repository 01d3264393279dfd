package dev.paxoskv.node.tools.backup.s3;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

/** A proxy for an HTTP server on this machine that spoils requests at random. It changes no bytes, so signatures stay valid. */
final class FaultyProxy implements AutoCloseable {
    enum Fault {
        NONE,
        REJECT,
        CUT_REQUEST,
        STALL_REQUEST,
        CUT_RESPONSE,
        STALL_RESPONSE
    }

    private static final Pattern REQUEST = Pattern.compile("(GET|PUT|POST|DELETE|HEAD) /");
    private static final List<Integer> REJECTIONS = List.of(403, 429, 500, 503);

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Set<Fault> injected = ConcurrentHashMap.newKeySet();
    private final Random random;
    private volatile int percent;

    FaultyProxy(int port, long seed) throws IOException {
        random = new Random(seed);
        start(() -> {
            while (!listener.isClosed()) {
                Socket client = listener.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                sockets.addAll(List.of(client, server));
                AtomicReference<Fault> fault = new AtomicReference<>(Fault.NONE);
                start(() -> passRequests(client, server, fault));
                start(() -> passResponses(server, client, fault));
            }
        });
    }

    URI url() {
        return URI.create("http://127.0.0.1:" + listener.getLocalPort());
    }

    void spoil(int percentOfRequests) {
        percent = percentOfRequests;
    }

    Set<Fault> injected() {
        return injected;
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void start(Work work) {
        Thread.startVirtualThread(() -> {
            try {
                work.run();
            } catch (IOException _) {
                // one side has closed its socket
            }
        });
    }

    /** Clients wait for each response, so a request begins with a read. */
    private void passRequests(Socket client, Socket server, AtomicReference<Fault> fault) throws IOException {
        try (client;
                server) {
            byte[] part = new byte[64 << 10];
            InputStream in = client.getInputStream();
            for (int count = in.read(part); count > 0; count = in.read(part)) {
                if (REQUEST.matcher(new String(part, 0, count, ISO_8859_1)).lookingAt()) {
                    fault.set(draw());
                }
                if (fault.get() == Fault.REJECT) {
                    int status = REJECTIONS.get(random.nextInt(REJECTIONS.size()));
                    client.getOutputStream()
                            .write(("HTTP/1.1 " + status + " No\r\nContent-Length: 0\r\nConnection: close\r\n\r\n")
                                    .getBytes(ISO_8859_1));
                    return;
                }
                if (fault.get() == Fault.CUT_REQUEST || fault.get() == Fault.STALL_REQUEST) {
                    breakOff(part, count, client, server, fault.get() == Fault.STALL_REQUEST);
                    return;
                }
                server.getOutputStream().write(part, 0, count);
            }
        }
    }

    private void passResponses(Socket server, Socket client, AtomicReference<Fault> fault) throws IOException {
        try (client;
                server) {
            byte[] part = new byte[64 << 10];
            InputStream in = server.getInputStream();
            for (int count = in.read(part); count > 0; count = in.read(part)) {
                if (fault.get() == Fault.CUT_RESPONSE || fault.get() == Fault.STALL_RESPONSE) {
                    breakOff(part, count, server, client, fault.get() == Fault.STALL_RESPONSE);
                    return;
                }
                client.getOutputStream().write(part, 0, count);
            }
        }
    }

    private Fault draw() {
        Fault fault =
                random.nextInt(100) < percent ? Fault.values()[random.nextInt(1, Fault.values().length)] : Fault.NONE;
        injected.add(fault);
        return fault;
    }

    /** A stall lasts until the client gives up. */
    private void breakOff(byte[] part, int count, Socket from, Socket to, boolean stalls) throws IOException {
        to.getOutputStream().write(part, 0, (int) (count * random.nextDouble()));
        if (stalls) {
            from.getInputStream().transferTo(OutputStream.nullOutputStream());
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
