package dev.paxoskv.node.server.api.rest;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** Serves the OpenAPI document at the paths of Quarkus, which would parse it at each start and not at the first request. */
@Singleton
public final class OpenApiFile {
    private static final Pattern PATH = Pattern.compile("/q/openapi(\\.json|\\.ya?ml|/)?");

    private final Map<String, String> byFormat = new HashMap<>();

    void register(@Observes Router router) {
        router.route().order(RawRoutes.FIRST + 2).handler(this::serve);
    }

    private void serve(RoutingContext routing) {
        HttpServerRequest request = routing.request();
        String path = RequestTarget.pathOf(request.uri());
        boolean reads =
                request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
        if (!reads || !path.startsWith("/q/") || !PATH.matcher(path).matches()) {
            routing.next();
            return;
        }
        boolean asksForJson = "json".equalsIgnoreCase(routing.queryParams().get("format"))
                || String.valueOf(request.getHeader("Accept")).contains("application/json");
        String format = (path.contains(".") ? path.endsWith(".json") : asksForJson) ? "json" : "yaml";
        routing.response().putHeader("Content-Type", "application/" + format + ";charset=UTF-8");
        routing.vertx().executeBlocking(() -> document(format), false).onComplete(routing::end, routing::fail);
    }

    private synchronized String document(String format) throws IOException {
        if (!byFormat.containsKey(format)) {
            try (InputStream file = Objects.requireNonNull(getClass().getResourceAsStream("/META-INF/openapi.yaml"))) {
                String yaml = new String(file.readAllBytes(), StandardCharsets.UTF_8);
                byFormat.put(
                        format,
                        format.equals("json") ? new YAMLMapper().readTree(yaml).toPrettyString() : yaml);
            }
        }
        return Objects.requireNonNull(byFormat.get(format));
    }
}
