package dev.paxoskv.node.server.api.rest.v1;

import static dev.paxoskv.node.server.api.rest.request.Exchange.context;

import com.google.common.collect.Lists;
import dev.paxoskv.client.internal.wire.LeaseWire.Grant;
import dev.paxoskv.client.internal.wire.LeaseWire.Granted;
import dev.paxoskv.client.internal.wire.LeaseWire.Ids;
import dev.paxoskv.client.internal.wire.LeaseWire.Renewed;
import dev.paxoskv.client.internal.wire.Revision;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.LeaseInfo;
import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.Parameters;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.ProblemException;
import dev.paxoskv.node.server.replica.request.StoreException;
import dev.paxoskv.node.server.service.Leases;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jboss.resteasy.reactive.RestPath;
import org.jboss.resteasy.reactive.RestResponse;

/** Leases: the keys of a lease are deleted when its clients stop renewing it. */
@Singleton
@Path("/api/v1/leases")
@Produces(MediaType.APPLICATION_JSON)
@Measured("leases")
public class LeaseResource {
    private final Leases leases;

    LeaseResource(Services services) {
        leases = services.leases();
    }

    /** Grants a lease. */
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Measured("lease_grant")
    public CompletionStage<RestResponse<Granted>> grant(RoutingContext http, Grant body) {
        long ttl = Parameters.seconds("ttl", body.ttl(), 1);
        long id = body.id().isEmpty() ? 0 : Parameters.leaseId("id", body.id());
        return leases.grant(context(http), id, ttl).thenApply(LeaseResource::created);
    }

    static RestResponse<Granted> created(Leases.Granted lease) {
        Granted granted = new Granted(Parameters.hex(lease.id()), lease.ttl());
        return RestResponse.ResponseBuilder.create(RestResponse.Status.CREATED, granted)
                .header("Location", "/api/v1/leases/" + granted.id())
                .build();
    }

    /** Lists all leases. */
    @GET
    public CompletionStage<Ids> list(RoutingContext http) {
        return leases.list(context(http))
                .thenApply(ids -> new Ids(
                        ids.revision(),
                        ids.value().stream().map(Parameters::hex).sorted().toList()));
    }

    /** Returns a lease with its keys. */
    @GET
    @Path("/{id}")
    public CompletionStage<LeaseInfo> lease(RoutingContext http, @RestPath String id) {
        return leases.find(context(http), id(id), true).thenApply(found -> {
            Leases.Details lease = found.value().orElseThrow(() -> new ProblemException(Problem.noLease()));
            if (lease.keys().stream().mapToLong(LeaseResource::escapedBytes).sum()
                    > 2 * MemoryPlan.ofProcess().readBytes()) {
                throw new StoreException(ErrorCode.REPLY_TOO_LARGE, found.revision());
            }
            // a view, because a copy of all keys would double their memory
            List<LeaseInfo.Key> keys = Lists.transform(lease.keys(), key -> new LeaseInfo.Key(Bytes.of(key)));
            return new LeaseInfo(Parameters.hex(id(id)), lease.ttl(), lease.remaining(), keys, found.revision());
        });
    }

    /** JSON needs six bytes for a control character, so such keys reach the limit for the keys of a lease sooner. */
    private static long escapedBytes(byte[] key) {
        long bytes = key.length;
        for (byte each : key) {
            bytes += each >= 0 && each < ' ' ? 5 : 0;
        }
        return bytes;
    }

    /** Renews a lease. */
    @POST
    @Path("/{id}/keepalive")
    @Measured("lease_keep_alive")
    public CompletionStage<Renewed> renew(RoutingContext http, @RestPath String id) {
        return leases.renew(context(http), id(id)).thenApply(ttl -> {
            if (ttl == 0) {
                throw new ProblemException(Problem.noLease());
            }
            return new Renewed(ttl);
        });
    }

    /** Revokes a lease and deletes its keys. */
    @DELETE
    @Path("/{id}")
    @Measured("lease_revoke")
    public CompletionStage<Revision> revoke(RoutingContext http, @RestPath String id) {
        return leases.revoke(context(http), id(id)).thenApply(Revision::new);
    }

    private static long id(String text) {
        return Parameters.leaseId("the lease id", text);
    }
}
