package dev.paxoskv.node.server.api.rest.request;

import dev.paxoskv.node.server.admission.CallMemory;
import dev.paxoskv.node.server.replica.request.Limit;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Outcome;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Recorder;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.io.ByteArrayInputStream;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jboss.resteasy.reactive.server.ServerResponseFilter;
import org.jspecify.annotations.Nullable;

/** Connects the resources of Quarkus REST with the {@link Exchange}: for their bodies, metrics and errors. */
@ApplicationScoped // Quarkus creates singleton filters while it builds a native executable
public class ResourceFilters {
    /** This path has large bodies, and answers with JSON whatever the client accepts. */
    public static final String TRANSACTIONS = "/api/v1/txn";

    /** The only other path with large bodies. */
    public static final String DECODE = "/api/v1/decode";

    /** Enough for the 16,384 characters of a {@link JsonBody}. */
    private static final int MAX_BODY_BYTES = 64 << 10;

    /** The router removes empty and dot segments, so such a path would delete a user or a role instead of one of its rights. */
    private static final Pattern LOSES_A_NAME =
            Pattern.compile("/api/v1/auth/(users/[^/]+/roles/(\\.|%2[eE]){2}|roles/(\\.|%2[eE])?/permissions)/?");

    private static final String BODY = ResourceFilters.class.getName() + ".body";

    private static final List<String> PROBES = List.of("/health", "/livez", "/readyz");

    private final Exchanges exchanges;
    private final Set<Class<?>> used = ConcurrentHashMap.newKeySet();

    ResourceFilters(Exchanges exchanges) {
        this.exchanges = exchanges;
    }

    /**
     * Reads the whole body before the resource starts. Quarkus has no limit for all bodies together, and lets a worker thread
     * wait for a slow client. A route cannot do this earlier: Quarkus REST pauses each request that it receives, and Vert.x does
     * not permit that over HTTP/2 after the end of the body.
     */
    @ServerRequestFilter(preMatching = true)
    public Uni<Void> readBody(ContainerRequestContext request, RoutingContext routing) {
        Exchange exchange = exchanges.of(routing);
        String path = RequestTarget.pathOf(routing.request().uri());
        boolean txn = path.equals(TRANSACTIONS);
        boolean large = txn || path.equals(DECODE);
        if (txn) {
            routing.request().headers().remove(HttpHeaderNames.ACCEPT);
        }
        return Uni.createFrom()
                .emitter(resource -> exchange.readBody(
                        large ? exchanges.maxTransactionBytes() : MAX_BODY_BYTES,
                        body -> {
                            if (passOn(body, large, request, exchange)) {
                                resource.complete(null);
                            } else {
                                resource.fail(Limit.REQUEST_BYTES.rejection());
                            }
                        },
                        problem -> {
                            exchange.measuredBy(exchanges.recorder(txn ? "txn" : "other"));
                            resource.fail(new ProblemException(problem));
                        }));
    }

    /** Returns false if the body has no room. Quarkus REST keeps it until the response, so it counts until then. */
    private static boolean passOn(byte[] body, boolean large, ContainerRequestContext request, Exchange exchange) {
        byte[] entity = large ? new byte[0] : body;
        exchange.routing().put(BODY, body); // also for other spellings of their paths
        request.setEntityStream(new ByteArrayInputStream(entity));
        return entity.length <= CallMemory.SMALL_REQUEST || exchange.memory().keepDecoded(entity.length) != null;
    }

    /**
     * Parses the body of {@link #TRANSACTIONS} or {@link #DECODE}, and counts the memory of the result. Quarkus REST would keep a
     * parameter and a copy of it until the response, however small that result is.
     *
     * @param elements returns the number of elements in the lists of the result
     */
    public static <T> T parseBody(RoutingContext routing, Function<byte[], T> parser, ToIntFunction<T> elements) {
        Exchange exchange = Exchange.of(routing);
        byte[] body = Objects.requireNonNull(routing.remove(BODY), "the request has no body");
        int length = body.length; // so that the body is garbage while its text is parsed
        T parsed = exchange.memory().limits().parseJson(body, parser);
        exchange.context().countDecoded(length + (long) CallMemory.ELEMENT_BYTES * elements.applyAsInt(parsed));
        return parsed;
    }

    /** HAProxy checks with OPTIONS by default, which Quarkus would answer with 200 in any state. */
    @ServerRequestFilter(preMatching = true)
    public void probeWithOptions(ContainerRequestContext request, RoutingContext routing) {
        if (request.getMethod().equals("OPTIONS")
                && PROBES.contains(RequestTarget.pathOf(routing.request().uri()))) {
            request.setMethod("GET");
        }
    }

    /**
     * Starts the timer. Rejects a name in the path that is not UTF-8: Quarkus REST replaces each such byte with the same
     * character, so two names would become one.
     */
    @ServerRequestFilter
    public void begin(RoutingContext routing, ResourceInfo resource) {
        Exchange exchange = exchanges.of(routing);
        if (Utf8.textOrNull(exchange.target().pathAfter("")) == null) {
            throw Problem.invalid("the name in the path is not UTF-8; percent-encode its UTF-8 bytes");
        }
        if (routing.request().method().name().equals("DELETE")
                && LOSES_A_NAME
                        .matcher(RequestTarget.pathOf(routing.request().uri()))
                        .matches()) {
            throw Problem.invalid("a name in the path must not be empty, '.' or '..'");
        }
        if (used.add(resource.getResourceClass())) { // the series of its other operations start at 0
            Stream.of(resource.getResourceClass().getMethods()).forEach(this::recorderOf);
        }
        Recorder recorder = recorderOf(resource.getResourceMethod());
        if (recorder != null) {
            exchange.measuredBy(recorder);
        }
    }

    private @Nullable Recorder recorderOf(Method method) {
        Measured own = method.getAnnotation(Measured.class);
        Measured operation = own == null ? method.getDeclaringClass().getAnnotation(Measured.class) : own;
        return operation == null ? null : exchanges.recorder(operation.value());
    }

    /** Counts a request that has not failed. */
    @ServerResponseFilter
    public void end(RoutingContext routing) {
        exchanges.of(routing).context().ended(Outcome.OK);
    }

    /** Maps an exception of a resource. */
    @ServerExceptionMapper
    public Response failure(RuntimeException failure, RoutingContext routing) {
        Exchange exchange = exchanges.of(routing);
        return response(exchange, exchange.problemOf(failure)).build();
    }

    /** Maps an error of Quarkus REST: an unknown path, or an unsupported method or media type. */
    @ServerExceptionMapper
    public Response rejection(WebApplicationException rejection, RoutingContext routing) {
        HttpServerRequest request = routing.request();
        int status = rejection.getResponse().getStatus();
        String allow = rejection.getResponse().getHeaderString(HttpHeaders.ALLOW);
        Problem problem = switch (status) {
            case 404 -> Problem.noResource(RequestTarget.pathOf(request.uri()));
            case 405 -> Problem.methodNotAllowed(request.method().name(), allow);
            case 406 -> Problem.ofStatus(406, "responses are JSON; send Accept: application/json");
            case 415 -> Problem.ofStatus(415, "the request must be JSON, with Content-Type: application/json");
            default -> Problem.ofStatus(status, String.valueOf(rejection.getMessage()));
        };
        return response(exchanges.of(routing), problem)
                .header(HttpHeaders.ALLOW, allow)
                .build();
    }

    private static Response.ResponseBuilder response(Exchange exchange, Problem problem) {
        return Response.status(problem.status()).type(Problem.MEDIA_TYPE).entity(exchange.report(problem));
    }
}
