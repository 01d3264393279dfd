package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;

/**
 * Serves the files of the web console at {@code /ui/}, and leads there from {@code /}. They contain no data, so they need no
 * login. A file is read at its first request: the static resources of Quarkus would cost time at each start, and cannot be
 * turned off.
 */
@Singleton
public final class ConsoleFiles {
    private static final String ROOT = "/ui/";

    /** Admits neither {@code ..} nor an empty segment, so each file has one name, and none is outside the console. */
    private static final Pattern PATH = Pattern.compile("/|/ui/?|/ui/(?:[a-z-]+/){0,4}[a-z-]+\\.(?:html|js|css|svg)");

    private static final Pattern IMPORT_MAP =
            Pattern.compile("<script type=\"importmap\">(.*?)</script>", Pattern.DOTALL);

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml");

    /** With trusted types, the browser lets only the templates of Lit become markup. */
    private static final String POLICY = "default-src 'none'; style-src 'self'; img-src 'self'; connect-src 'self';"
            + " base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
            + " require-trusted-types-for 'script'; trusted-types lit-html; script-src 'self'";

    private record File(byte[] content, String type, String tag, String policy) {}

    /** Only files that exist, so clients cannot fill it. */
    private final Map<String, File> files = new ConcurrentHashMap<>();

    private final boolean isEnabled;

    ConsoleFiles(@ConfigProperty(name = "console.enabled", defaultValue = "true") boolean isEnabled) {
        this.isEnabled = isEnabled;
    }

    void register(@Observes Router router) {
        if (isEnabled) {
            router.route().order(RawRoutes.FIRST + 1).handler(this::serve);
        }
    }

    /** Whether a raw path can name a file of the console. Such a path leads to no other route. */
    public static boolean owns(String path) {
        return (path.equals("/") || path.startsWith("/ui"))
                && PATH.matcher(path).matches();
    }

    private void serve(RoutingContext routing) {
        HttpMethod method = routing.request().method();
        String path = RequestTarget.pathOf(routing.request().uri());
        if (!owns(path) || !(method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD))) {
            routing.next();
        } else if (path.startsWith(ROOT)) {
            serve(routing, path.equals(ROOT) ? "index.html" : path.substring(ROOT.length()));
        } else {
            routing.redirect("ui/"); // relative, for a proxy that adds a path
        }
    }

    private void serve(RoutingContext routing, String name) {
        File known = files.get(name);
        if (known != null) {
            send(routing, known);
            return;
        }
        routing.vertx().executeBlocking(() -> load(name), false).onComplete(file -> send(routing, file), routing::fail);
    }

    private @Nullable File load(String name) throws IOException, NoSuchAlgorithmException {
        try (InputStream stream = ConsoleFiles.class.getResourceAsStream("/console/" + name)) {
            if (stream == null) {
                return null;
            }
            byte[] content = stream.readAllBytes();
            // browsers accept an import map only inline
            Matcher map = IMPORT_MAP.matcher(new String(content, UTF_8));
            String policy =
                    map.find() ? POLICY + " 'sha256-" + hash(map.group(1).getBytes(UTF_8)) + "'" : POLICY;
            String type = TYPES.getOrDefault(name.substring(name.indexOf('.') + 1), "");
            File file = new File(content, type, '"' + hash(content) + '"', policy);
            files.put(name, file);
            return file;
        }
    }

    private static String hash(byte[] bytes) throws NoSuchAlgorithmException {
        return Base64.getEncoder()
                .encodeToString(MessageDigest.getInstance("SHA-256").digest(bytes));
    }

    private static void send(RoutingContext routing, @Nullable File file) {
        HttpServerResponse response = routing.response();
        if (file == null) {
            response.setStatusCode(404).end();
            return;
        }
        response.putHeader(HttpHeaderNames.CONTENT_TYPE, file.type)
                .putHeader(HttpHeaderNames.CONTENT_SECURITY_POLICY, file.policy)
                .putHeader("X-Content-Type-Options", "nosniff")
                .putHeader("Cross-Origin-Opener-Policy", "same-origin")
                .putHeader(HttpHeaderNames.CACHE_CONTROL, "no-cache") // an upgrade replaces all files at once
                .putHeader(HttpHeaderNames.ETAG, file.tag);
        if (file.tag.equals(routing.request().getHeader(HttpHeaderNames.IF_NONE_MATCH))) {
            response.setStatusCode(304).end();
        } else {
            response.end(Buffer.buffer(file.content));
        }
    }
}
