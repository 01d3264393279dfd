package dev.paxoskv.node.cluster;

import dev.paxoskv.node.tls.TestCertificates;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** One node of the packaged program with TLS, and a client with the certificate of root. */
public final class TlsNode implements AutoCloseable {
    /** What a native executable prints if its build has left something out. Libraries may only log it. */
    public static final Pattern MISSING_PART = Pattern.compile(
            "Missing\\w+(RegistrationError|Exception)|UnsupportedFeature"
                    + "|ClassNotFound|NoClassDefFound|NoSuch(Method|Field)|UnsatisfiedLink|InvalidDefinition|NullPointer");

    private final NodePorts ports = NodePorts.free(1).getFirst();
    private final HttpClient http = newClient();
    private final NodeProcess process;

    /** Starts a node with its data in {@code directory/name}, and waits until it is ready, or can join. */
    public TlsNode(Path directory, String name, String... more) {
        List<String> words = new ArrayList<>(List.of("node", "--name=" + name, "--data=" + directory.resolve(name)));
        words.addAll(List.of(
                "--peer-addr=" + peer(),
                "--http-addr=" + ports.host() + ":" + ports.http(),
                "--grpc-addr=" + ports.host() + ":" + ports.grpc(),
                "--tls-cert=" + TestCertificates.NODE.certificate(),
                "--tls-key=" + TestCertificates.NODE.key(),
                "--tls-ca=" + TestCertificates.NODE.authority()));
        words.addAll(List.of(more));
        process = new NodeProcess(words, directory.resolve(name + ".log")).start();
        String probe = words.contains("--join") ? "/q/health/live" : "/q/health/ready";
        Await.until(process::output, TestCluster.PATIENCE, () -> answers(probe));
    }

    public static HttpClient newClient() {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(TestCertificates.ROOT.client().context())
                .build();
    }

    private boolean answers(String path) {
        if (!process.isAlive()) {
            throw new IllegalStateException("the node ended; it printed:\n" + process.output());
        }
        try {
            return get(url() + path).statusCode() == 200;
        } catch (IOException notYet) {
            return false;
        }
    }

    public HttpResponse<String> get(String url) throws IOException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .timeout(TestCluster.PATIENCE)
                .build();
        try {
            return http.send(request, BodyHandlers.ofString());
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException("interrupted", interrupted);
        }
    }

    public NodePorts ports() {
        return ports;
    }

    public String peer() {
        return ports.host() + ":" + ports.peer();
    }

    public String url() {
        return "https://" + ports.host() + ":" + ports.http();
    }

    public String etcdUrl() {
        return "https://" + ports.host() + ":" + ports.grpc();
    }

    /** The lines of the log that match {@link #MISSING_PART}. */
    public List<String> missingParts() {
        return process.output()
                .lines()
                .filter(MISSING_PART.asPredicate())
                .distinct()
                .toList();
    }

    @Override
    public void close() {
        http.shutdownNow();
        process.close();
    }
}
