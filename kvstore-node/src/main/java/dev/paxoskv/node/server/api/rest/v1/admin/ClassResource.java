package dev.paxoskv.node.server.api.rest.v1.admin;

import static dev.paxoskv.node.server.api.rest.request.Exchange.context;
import static java.util.Objects.requireNonNullElse;

import dev.paxoskv.client.internal.wire.AdminWire.ClassList;
import dev.paxoskv.client.internal.wire.AdminWire.ClassRule;
import dev.paxoskv.client.internal.wire.AdminWire.NewClass;
import dev.paxoskv.client.internal.wire.Revision;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.JsonBody;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.service.Classes;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.statemachine.command.RequestClass;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;
import org.jboss.resteasy.reactive.RestPath;

/** Classes: the shares and limits of requests. */
@Singleton
@Path("/api/v1/admin/classes")
@Produces(MediaType.APPLICATION_JSON)
@Measured("classes")
public class ClassResource {
    private final Classes classes;

    ClassResource(Services services) {
        classes = services.classes();
    }

    /** All classes. */
    @GET
    public CompletionStage<ClassList> classes(RoutingContext http) {
        return classes.list(context(http))
                .thenApply(all ->
                        new ClassList(all.stream().map(ClassResource::encode).toList()));
    }

    /** Creates or replaces a class. The body may be an element of the list. */
    @PUT
    @Path("/{name}")
    public CompletionStage<Revision> set(RoutingContext http, @RestPath String name, byte[] body) {
        Exchange.of(http).target().requireOnly();
        return classes.set(context(http), parse(name, body)).thenApply(Revision::new);
    }

    private static RequestClass parse(String name, byte[] body) {
        NewClass given = JsonBody.read(body, NewClass.class);
        long weight = requireNonNullElse(given.weight(), (long) RequestClass.DEFAULT_WEIGHT);
        RequestClass rule = new RequestClass(
                name,
                given.users(),
                given.roles(),
                given.prefixes().stream().map(Bytes::toByteArray).toList(),
                Math.clamp(weight, 0, Integer.MAX_VALUE),
                requireNonNullElse(given.maxRequestsPerSecond(), 0L),
                requireNonNullElse(given.maxBytesPerSecond(), 0L));
        boolean sameName = given.name() == null || given.name().equals(name);
        String problem = sameName ? rule.problem() : "the body has another name than the path";
        if (problem != null) {
            throw Problem.invalidClass(name, problem);
        }
        return rule;
    }

    /** Removes a class. */
    @DELETE
    @Path("/{name}")
    public CompletionStage<Revision> remove(RoutingContext http, @RestPath String name) {
        return classes.remove(context(http), name).thenApply(Revision::new);
    }

    private static ClassRule encode(RequestClass rule) {
        return new ClassRule(
                rule.name(),
                rule.users(),
                rule.roles(),
                rule.prefixes().stream().map(Bytes::of).toList(),
                rule.weight(),
                rule.maxRequestsPerSecond(),
                rule.maxBytesPerSecond());
    }
}
