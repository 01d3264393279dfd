package dev.paxoskv.node.api.rest.v1;

import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.api.rest.request.HttpWorkers;
import dev.paxoskv.node.api.rest.request.JsonBody;
import dev.paxoskv.node.api.rest.request.Parameters;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.ProblemException;
import dev.paxoskv.node.api.rest.request.Recorded;
import dev.paxoskv.node.api.rest.request.Utf8;
import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.replica.lease.LeaseKeeper;
import dev.paxoskv.node.statemachine.Lease;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Operation.RevokeLease;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jboss.resteasy.reactive.RestResponse;

/** Leases: the keys of a lease are deleted when its clients stop renewing it. */
@Singleton
@Path("/api/v1/leases")
@Produces(MediaType.APPLICATION_JSON)
public class LeaseResource {
    private final ClientStore service;
    private final LeaseKeeper keeper;
    private final HttpWorkers workers;
    private final Recorder grants;
    private final Recorder renewals;
    private final Recorder revocations;
    private final Recorder lookups;

    LeaseResource(ClientStore service, LeaseKeeper keeper, HttpWorkers workers, RequestMetrics metrics) {
        this.service = service;
        this.keeper = keeper;
        this.workers = workers;
        grants = metrics.recorder("rest", "lease_grant");
        renewals = metrics.recorder("rest", "lease_keep_alive");
        revocations = metrics.recorder("rest", "lease_revoke");
        lookups = metrics.recorder("rest", "leases");
    }

    /** Grants a lease. */
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    public CompletionStage<RestResponse<JsonObject>> grant(byte[] body) {
        return Recorded.by(grants, () -> {
            JsonBody json = JsonBody.of(body, "ttl", "id");
            long ttl = Parameters.seconds("ttl", json.text("ttl"), 1);
            String id = json.text("id");
            return Leases.grant(service, id.isEmpty() ? Leases.newId() : Parameters.leaseId("id", id), ttl)
                    .thenApply(LeaseResource::granted);
        });
    }

    private static RestResponse<JsonObject> granted(Leases.Granted lease) {
        String id = Leases.text(lease.id());
        return RestResponse.ResponseBuilder.create(
                        RestResponse.Status.CREATED,
                        new JsonObject().put("id", id).put("ttl", Long.toString(lease.ttl())))
                .header("Location", "/api/v1/leases/" + id)
                .build();
    }

    /** Lists all leases. */
    @GET
    public CompletionStage<JsonObject> list() {
        return Recorded.by(
                lookups,
                () -> service.read(Consistency.LINEARIZABLE)
                        .thenApplyAsync(
                                view -> {
                                    view.authorization()
                                            .requireRead(view.leases().all());
                                    JsonArray ids = new JsonArray();
                                    view.leases().all().stream()
                                            .map(lease -> Leases.text(lease.id()))
                                            .sorted()
                                            .forEach(ids::add);
                                    return new JsonObject()
                                            .put("revision", Long.toString(view.revision()))
                                            .put("leases", ids);
                                },
                                workers::run));
    }

    /** Returns a lease with its keys. */
    @GET
    @Path("/{id}")
    public CompletionStage<JsonObject> lease(@PathParam("id") String id) {
        return Recorded.by(lookups, () -> {
            long lease = Parameters.leaseId("the lease id", id);
            return service.read(Consistency.LINEARIZABLE).thenApplyAsync(view -> described(view, lease), workers::run);
        });
    }

    private JsonObject described(ReadView view, long id) {
        view.authorization().requireLogin();
        Lease lease = view.leases().find(id);
        if (lease == null) {
            throw new ProblemException(Problem.noLease());
        }
        view.authorization().requireRead(List.of(lease));
        JsonArray keys = new JsonArray();
        lease.keys().forEach(key -> keys.add(Utf8.put(new JsonObject(), "key", key)));
        return new JsonObject()
                .put("id", Leases.text(id))
                .put("ttl", Long.toString(lease.ttl()))
                .put("remaining", Long.toString(keeper.remaining(lease)))
                .put("keys", keys)
                .put("revision", Long.toString(view.revision()));
    }

    /** Renews a lease. */
    @POST
    @Path("/{id}/keepalive")
    public CompletionStage<JsonObject> renew(@PathParam("id") String id) {
        return Recorded.by(
                renewals,
                () -> service.renew(keeper, Parameters.leaseId("the lease id", id))
                        .thenApply(ttl -> {
                            if (ttl == 0) {
                                throw new ProblemException(Problem.noLease());
                            }
                            return new JsonObject().put("ttl", Long.toString(ttl));
                        }));
    }

    /** Revokes a lease and deletes its keys. */
    @DELETE
    @Path("/{id}")
    public CompletionStage<JsonObject> revoke(@PathParam("id") String id) {
        return Recorded.by(
                revocations,
                () -> service.write(new RevokeLease(Parameters.leaseId("the lease id", id)))
                        .thenApply(reply -> new JsonObject()
                                .put(
                                        "revision",
                                        Long.toString(Leases.done(reply).revision()))));
    }
}
