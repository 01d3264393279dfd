package dev.paxoskv.node.api.rest.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpUtil;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.container.ContainerRequestContext;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;

/**
 * Reads the bodies for the Quarkus REST resources with {@link BodyReader}. Quarkus itself has no limit for all bodies
 * together, and lets a worker thread wait for a slow client.
 *
 * <p>This must be a filter of Quarkus REST, not a route before it. Quarkus REST pauses each request that it receives, and
 * Vert.x does not permit that over HTTP/2 after the end of the body.
 */
@Singleton
public class ResourceBodies {
    /** Enough for the 16,384 characters of a {@link JsonBody}. */
    private static final int MAX_BYTES = 64 << 10;

    private final BodyBudget budget;
    private final Recorder rejected;

    ResourceBodies(BodyBudget budget, RequestMetrics metrics) {
        this.budget = budget;
        rejected = metrics.recorder("rest", "other");
    }

    /** Gives the complete body to the resource, which starts only then. */
    @ServerRequestFilter(preMatching = true)
    public Uni<Void> provide(ContainerRequestContext request, RoutingContext routing) {
        Exchange exchange = new Exchange(routing, rejected);
        return Uni.createFrom()
                .emitter(resource -> BodyReader.read(
                        routing.request(),
                        MAX_BYTES,
                        budget,
                        body -> {
                            request.setEntityStream(new ByteArrayInputStream(inUnicode(body, routing.request())));
                            resource.complete(null);
                        },
                        problem -> {
                            exchange.ended(problem.outcome());
                            resource.fail(new ProblemException(problem));
                        }));
    }

    /** Converts a body that is not UTF-8 if its {@code Content-Type} declares another charset, such as ISO-8859-1. */
    private static byte[] inUnicode(byte[] body, HttpServerRequest request) {
        String type = request.getHeader(HttpHeaderNames.CONTENT_TYPE);
        Charset declared = HttpUtil.getCharset(type == null ? null : type.replace("\"", ""), UTF_8);
        if (declared.name().startsWith("UTF-") || Utf8.textOrNull(body) != null) {
            return body;
        }
        try {
            return declared.newDecoder()
                    .decode(ByteBuffer.wrap(body))
                    .toString()
                    .getBytes(UTF_8);
        } catch (CharacterCodingException _) {
            return body; // the resource reports the invalid byte
        }
    }
}
