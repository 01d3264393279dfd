package dev.paxoskv.node.cli.snapshot;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An in-memory server with the parts of S3 and STS that snapshots and archives need. */
public final class FakeBucket implements AutoCloseable {
    /** The key that clients get for a token. */
    static final String TEMPORARY_KEY = "TEMPORARY";

    private static final Pattern CREDENTIAL = Pattern.compile("Credential=([^/]+)/");

    /** The objects by their paths: {@code /BUCKET/KEY}. */
    final Map<String, byte[]> objects = new ConcurrentHashMap<>();

    /** The parts of unfinished uploads by their paths. */
    final Map<String, Map<Integer, byte[]>> uploads = new ConcurrentHashMap<>();

    /** The access keys of all requests. */
    final Set<String> keys = ConcurrentHashMap.newKeySet();

    private final Map<String, String> identity = new HashMap<>();

    /** Whether the server damages the data that it stores. */
    volatile boolean damages;

    private volatile @Nullable BucketPolicy policy;

    private final HttpServer server;

    public FakeBucket() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        BucketSettings.use(url());
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Denies the requests that a policy does not allow. */
    public void enforce(BucketPolicy rights) {
        policy = rights;
    }

    /** Adds an unfinished upload, as a killed command leaves it. */
    public void abandonUpload(String path) {
        uploads.put(path, new TreeMap<>());
    }

    /** Replaces the key of the commands with a token, which they exchange for a temporary key. */
    public void requireToken(Path file) {
        System.clearProperty(BucketSettings.KEY);
        System.clearProperty(BucketSettings.SECRET);
        identity.put("aws.roleArn", "arn:aws:iam::123456789012:role/backups");
        identity.put("aws.webIdentityTokenFile", file.toString());
        identity.put("aws.endpointUrlSts", url());
        identity.forEach(System::setProperty);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String query = String.valueOf(exchange.getRequestURI().getQuery());
        String method = exchange.getRequestMethod();
        byte[] body = exchange.getRequestBody().readAllBytes();
        try (exchange) {
            if (path.equals("/")) {
                exchangeToken(exchange, new String(body, StandardCharsets.UTF_8));
                return;
            }
            CREDENTIAL
                    .matcher(exchange.getRequestHeaders().getFirst("Authorization"))
                    .results()
                    .forEach(key -> keys.add(key.group(1)));
            BucketPolicy rights = policy;
            if (rights != null
                    && !rights.allows(method, path, parameters(exchange).keySet())) {
                exchange.sendResponseHeaders(403, -1);
                return;
            }
            switch (method) {
                case "PUT" -> put(exchange, path, query, body);
                case "POST" -> post(exchange, path, query);
                case "DELETE" -> {
                    Object _ = query.contains("uploadId") ? uploads.remove(path) : objects.remove(path);
                    exchange.sendResponseHeaders(204, -1);
                }
                case "HEAD" -> exchange.sendResponseHeaders(objects.containsKey(path) ? 200 : 404, -1);
                default -> get(exchange, path, query);
            }
        }
    }

    private static void exchangeToken(HttpExchange exchange, String form) throws IOException {
        boolean valid = form.contains("Action=AssumeRoleWithWebIdentity") && form.contains("token-of-pod");
        send(exchange, valid ? 200 : 403, """
            <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
            <AccessKeyId>%s</AccessKeyId><SecretAccessKey>secret</SecretAccessKey><SessionToken>session</SessionToken>
            <Expiration>2999-01-01T00:00:00Z</Expiration>
            </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
            """.formatted(TEMPORARY_KEY));
    }

    private void put(HttpExchange exchange, String path, String query, byte[] body) throws IOException {
        byte[] stored = body.clone();
        if (damages) {
            stored[stored.length / 2]++;
        }
        if (query.contains("partNumber")) {
            int number = Integer.parseInt(query.replaceAll(".*partNumber=([0-9]+).*", "$1"));
            var _ = Objects.requireNonNull(uploads.get(path)).put(number, stored);
        } else {
            objects.put(path, stored);
        }
        exchange.getResponseHeaders().add("ETag", "\"tag\"");
        exchange.sendResponseHeaders(200, -1);
    }

    private void post(HttpExchange exchange, String path, String query) throws IOException {
        if (query.startsWith("uploads")) {
            uploads.put(path, new TreeMap<>());
            send(
                    exchange,
                    200,
                    "<InitiateMultipartUploadResult><UploadId>1</UploadId></InitiateMultipartUploadResult>");
        } else {
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            Objects.requireNonNull(uploads.remove(path)).values().forEach(all::writeBytes);
            objects.put(path, all.toByteArray());
            send(exchange, 200, "<CompleteMultipartUploadResult><ETag>tag</ETag></CompleteMultipartUploadResult>");
        }
    }

    private void get(HttpExchange exchange, String path, String query) throws IOException {
        byte[] found = objects.get(path);
        if (query.startsWith("uploads") || query.contains("&uploads")) {
            StringBuilder list = new StringBuilder("<ListMultipartUploadsResult>");
            uploads.keySet()
                    .forEach(upload -> list.append("<Upload><Key>")
                            .append(upload.replaceFirst("^/[^/]+/", ""))
                            .append("</Key><UploadId>1</UploadId></Upload>"));
            send(exchange, 200, list.append("</ListMultipartUploadsResult>").toString());
        } else if (query.contains("list-type")) {
            send(
                    exchange,
                    200,
                    listing(
                            path.replace("/", ""),
                            parameters(exchange)
                                    .getOrDefault("prefix", List.of(""))
                                    .getFirst()));
        } else if (found == null) {
            send(exchange, 404, "<Error><Code>NoSuchKey</Code><Message>no such key</Message></Error>");
        } else {
            exchange.sendResponseHeaders(200, found.length);
            exchange.getResponseBody().write(found);
        }
    }

    private static Map<String, List<String>> parameters(HttpExchange exchange) {
        return new QueryStringDecoder(exchange.getRequestURI()).parameters();
    }

    private String listing(String bucket, String prefix) {
        String start = "/" + bucket + "/" + prefix;
        Set<String> rows = new TreeSet<>();
        objects.forEach((path, content) -> {
            if (path.startsWith(start)) {
                String[] rest = path.substring(start.length()).split("/", 2);
                rows.add(
                        rest.length == 2
                                ? "<CommonPrefixes><Prefix>%s/</Prefix></CommonPrefixes>".formatted(prefix + rest[0])
                                : "<Contents><Key>%s</Key><Size>%d</Size></Contents>"
                                        .formatted(prefix + rest[0], content.length));
            }
        });
        return "<ListBucketResult><Name>" + bucket + "</Name>" + String.join("", rows) + "</ListBucketResult>";
    }

    private static void send(HttpExchange exchange, int status, String xml) throws IOException {
        byte[] bytes = xml.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/xml");
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
        BucketSettings.clear();
        identity.keySet().forEach(System::clearProperty);
    }
}
