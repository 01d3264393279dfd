package dev.paxoskv.node.api.rest.request;

import dev.paxoskv.node.replica.KeyValueService;
import io.vertx.core.http.HttpServerRequest;
import jakarta.inject.Singleton;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;

/** Turns exceptions of the Quarkus REST resources into problem documents. */
@Singleton
public class ProblemMappers {

    private final KeyValueService service;

    ProblemMappers(KeyValueService service) {
        this.service = service;
    }

    /** Maps an exception of a resource. */
    @ServerExceptionMapper
    public Response failure(RuntimeException failure) {
        return response(Exchange.logged(Problem.of(failure), failure));
    }

    /** Maps an error of Quarkus REST: an unknown path, or an unsupported method or media type. */
    @ServerExceptionMapper
    public Response rejection(WebApplicationException rejection, @Context HttpServerRequest request) {
        Response original = rejection.getResponse();
        String path = RequestTarget.pathOf(request.uri());
        Object allow = original.getHeaderString(HttpHeaders.ALLOW);
        Problem problem = switch (original.getStatus()) {
            case 404 -> Problem.noResource(path);
            case 405 -> Problem.methodNotAllowed(request.method().name(), String.valueOf(allow));
            case 406 -> Problem.ofStatus(406, "responses are JSON; send Accept: application/json");
            case 415 -> Problem.ofStatus(415, "the request must be JSON, with Content-Type: application/json");
            default -> Problem.ofStatus(original.getStatus(), String.valueOf(rejection.getMessage()));
        };
        return Response.fromResponse(response(problem))
                .header(HttpHeaders.ALLOW, allow)
                .build();
    }

    private Response response(Problem problem) {
        Response.ResponseBuilder response = Response.status(problem.status())
                .type(Problem.MEDIA_TYPE)
                .entity(problem.toJson(service.status()).encode());
        if (problem.isPassing()) {
            response.header(HttpHeaders.RETRY_AFTER, Problem.RETRY_AFTER);
        }
        if (problem.status() == 401) {
            response.header(HttpHeaders.WWW_AUTHENTICATE, Problem.CHALLENGE);
        }
        return response.build();
    }
}
