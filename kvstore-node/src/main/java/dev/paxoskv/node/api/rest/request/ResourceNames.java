package dev.paxoskv.node.api.rest.request;

import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;

/**
 * Checks the names of locks, users and roles in a path. Quarkus REST replaces each byte that is not UTF-8 with the same
 * character, so two names would become one.
 */
@Singleton
public class ResourceNames {

    /** Rejects a path that is not UTF-8. */
    @ServerRequestFilter
    public void requireUtf8(RoutingContext routing) {
        if (Utf8.textOrNull(RequestTarget.of(routing.request().uri()).pathAfter("")) == null) {
            throw new ProblemException(
                    Problem.badRequest("the name in the path is not UTF-8; percent-encode its UTF-8 bytes"));
        }
    }
}
