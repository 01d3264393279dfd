package dev.paxoskv.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A server that gives prepared responses in order, and records the requests. It waits if it has no response yet. */
public final class ScriptedNode implements AutoCloseable {
    /** Closes the connection, also at the end of another response. */
    public static final String CLOSE = "<close>";
    /** Leaves the connection open without a response. */
    public static final String SILENCE = "";

    public static final String STREAM = "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\n\r\n";

    private static final String READINESS = "GET /q/health/ready";

    private final ServerSocket server;
    private final BlockingQueue<String> responses = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> requests = new LinkedBlockingQueue<>();
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CompletableFuture<Void> accepting;
    private final Map<String, String> standing = new ConcurrentHashMap<>(Map.of(READINESS, json("{}")));

    public ScriptedNode() {
        this(InetAddress.getLoopbackAddress(), 0);
    }

    public ScriptedNode(InetAddress address, int port) {
        try {
            server = new ServerSocket(port, 50, address);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        accepting = CompletableFuture.runAsync(this::accept, threads);
    }

    /** Single quotes in the body stand for double quotes. */
    public static String response(int status, String header, String body) {
        return "HTTP/1.1 " + status + " X\r\n" + header + "\r\nContent-Length: " + body.length() + "\r\n\r\n"
                + body.replace('\'', '"');
    }

    public static String json(String body) {
        return response(200, "X-KV-Revision: 7", body);
    }

    public static String problem(int status, String code, String outcome) {
        return response(
                status,
                "Content-Type: application/problem+json",
                "{'code':'" + code + "','outcome':'" + outcome + "'}");
    }

    public static String progress(long revision) {
        return "event: progress\nid: " + revision + "\ndata: {}\n\n";
    }

    public static String change(long revision) {
        return "data: {\"revision\":\"" + revision + "\",\"changes\":[]}\nid: " + revision + "\n\n";
    }

    public String url() {
        return "http://localhost:" + server.getLocalPort();
    }

    public void answers(String... all) {
        responses.addAll(List.of(all));
    }

    /** Sets the response to all checks for readiness, which are not recorded. */
    public void readiness(String response) {
        always(READINESS, response);
    }

    /** Sets the response to all requests that start with a text. They are not recorded. */
    public void always(String start, String response) {
        standing.put(start, response);
    }

    /** Waits for a request, and removes it from the {@link #requests}. */
    public String nextRequest() throws InterruptedException {
        return requests.take();
    }

    public List<String> requests() {
        return List.copyOf(requests);
    }

    public int connections() {
        return sockets.size();
    }

    public void endConnections() throws IOException {
        for (Socket socket : sockets) {
            socket.shutdownOutput();
        }
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = server.accept();
                sockets.add(socket);
                threads.execute(() -> serve(socket));
            }
        } catch (IOException e) {
            // the test is over
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            String response = "";
            while (!response.endsWith(CLOSE)) {
                response = respond(read(socket.getInputStream()));
                socket.getOutputStream().write(response.replace(CLOSE, "").getBytes(UTF_8));
            }
        } catch (IOException | InterruptedException e) {
            // the client has left, or the test is over
        }
    }

    private String respond(String request) throws InterruptedException {
        for (Map.Entry<String, String> each : standing.entrySet()) {
            if (request.startsWith(each.getKey())) {
                return each.getValue();
            }
        }
        String prepared = responses.poll(); // before the test can react to the request
        requests.add(request);
        return prepared != null ? prepared : responses.take();
    }

    private static String read(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            head.append((char) next);
        }
        int length = head.toString()
                .lines()
                .filter(line -> line.startsWith("Content-Length: "))
                .mapToInt(line -> Integer.parseInt(line.substring("Content-Length: ".length())))
                .sum();
        return head + new String(in.readNBytes(length), UTF_8);
    }

    @Override
    public void close() throws IOException {
        server.close();
        // the port takes connections until the thread has left accept()
        accepting.orTimeout(1, TimeUnit.MINUTES).join();
        threads.shutdownNow();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
