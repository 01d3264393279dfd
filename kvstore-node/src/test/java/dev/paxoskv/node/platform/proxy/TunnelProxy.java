package dev.paxoskv.node.platform.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.paxoskv.node.platform.tls.TestCertificates;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A proxy that requires a login. Whatever a client asks for, its tunnel ends here with TLS for {@code localhost}, and then leads
 * to one plain HTTP server on this machine.
 */
public final class TunnelProxy implements AutoCloseable {
    /** The login as a part of a URL. */
    public static final String LOGIN = "backup:p%40ss+word";

    private static final String AUTHORIZATION = "Basic YmFja3VwOnBAc3Mrd29yZA==";

    /** The first lines of the accepted requests for tunnels. */
    public final List<String> tunnels = new CopyOnWriteArrayList<>();

    /** The heads of the first request in each tunnel. */
    public final List<String> forwarded = new CopyOnWriteArrayList<>();

    /** The heads of the requests with a wrong login. */
    public final List<String> wrongLogins = new CopyOnWriteArrayList<>();

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final int target;

    public TunnelProxy(int targetPort) throws IOException {
        target = targetPort;
        Thread.ofVirtual().start(this::accept);
    }

    public String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = server.accept();
                Thread.ofVirtual().start(() -> serve(client));
            }
        } catch (IOException _) {
            // closed
        }
    }

    private void serve(Socket client) {
        try (client) {
            String head = head(client.getInputStream());
            if (!head.contains(AUTHORIZATION)) {
                if (head.contains(": Basic ")) {
                    wrongLogins.add(head);
                }
                send(
                        client,
                        "HTTP/1.1 407 Login\r\nProxy-Authenticate: Basic realm=\"test\"\r\nContent-Length: 0"
                                + "\r\nConnection: close\r\n\r\n");
            } else if (head.startsWith("CONNECT ")) {
                tunnels.add(head.lines().findFirst().orElseThrow());
                send(client, "HTTP/1.1 200 OK\r\n\r\n");
                Socket secure = TestCertificates.NODE
                        .client()
                        .context()
                        .getSocketFactory()
                        .createSocket(client, null, true);
                forward(secure, head(secure.getInputStream()));
            } else {
                forward(client, head);
            }
        } catch (IOException _) {
            // the client has left
        }
    }

    private void forward(Socket client, String head) throws IOException {
        forwarded.add(head);
        try (Socket far = new Socket(InetAddress.getLoopbackAddress(), target)) {
            send(far, head.replaceFirst("^(\\w+) http://[^/ ]+/?", "$1 /"));
            Thread.ofVirtual().start(() -> copy(far, client));
            copy(client, far);
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // one side has left
        }
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    }

    private static String head(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                throw new IOException("the request is incomplete");
            }
            head.append((char) next);
        }
        return head.toString();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
