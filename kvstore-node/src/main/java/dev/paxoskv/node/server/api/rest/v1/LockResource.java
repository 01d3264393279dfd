package dev.paxoskv.node.server.api.rest.v1;

import static dev.paxoskv.node.server.api.rest.request.Exchange.context;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.client.internal.wire.LockWire.Acquired;
import dev.paxoskv.client.internal.wire.LockWire.Contender;
import dev.paxoskv.client.internal.wire.Revision;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.LockOwner;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.Parameters;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.ProblemException;
import dev.paxoskv.node.server.service.Locks;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.statemachine.command.KeyValue;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.jboss.resteasy.reactive.RestPath;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.Nullable;

/** Locks that end with a lease. Clients of etcd use the same locks. An election is a lock whose value names the leader. */
@Singleton
@Path("/api/v1/locks/{name}")
@Produces(MediaType.APPLICATION_JSON)
public class LockResource {
    private static final long MAX_WAIT_SECONDS = 60;

    private final Locks locks;

    LockResource(Services services) {
        locks = services.locks();
    }

    /** Acquires the lock for a lease. If the wait times out, the lease keeps its place in the queue. */
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Measured("lock")
    public CompletionStage<Acquired> acquire(
            RoutingContext http, @RestPath String name, @RestQuery("wait") @Nullable String wait, Contender body) {
        long seconds = wait == null ? 0 : Math.min(Parameters.seconds("wait", wait, 0), MAX_WAIT_SECONDS);
        long lease = Parameters.leaseId("lease", body.lease());
        byte[] value = body.value().getBytes(UTF_8);
        Exchange.of(http).endsWithCredentials(_ -> {});
        return locks.tryAcquire(context(http), name.getBytes(UTF_8), lease, value, Duration.ofSeconds(seconds))
                .thenApply(LockResource::acquired);
    }

    private static Acquired acquired(Locks.Attempt attempt) {
        if (attempt.acquired()) {
            return new Acquired(
                    Bytes.of(attempt.claim().key()),
                    Parameters.hex(attempt.claim().lease()),
                    attempt.claim().createRevision());
        }
        byte[] foreign = attempt.foreignKey();
        throw new ProblemException(
                foreign == null ? Problem.locked() : Problem.lockedByKey(new String(foreign, UTF_8)));
    }

    /** Returns the owner of the lock. */
    @GET
    @Measured("lock_owner")
    public CompletionStage<LockOwner> owner(RoutingContext http, @RestPath String name) {
        return locks.owner(context(http), name.getBytes(UTF_8)).thenApply(found -> {
            KeyValue owner = found.value().orElseThrow(() -> new ProblemException(Problem.notLocked()));
            return new LockOwner(
                    Bytes.of(owner.key()),
                    Parameters.hex(owner.lease()),
                    owner.createRevision(),
                    Bytes.of(owner.value()));
        });
    }

    /** Releases the lock, or leaves its queue. */
    @DELETE
    @Measured("unlock")
    public CompletionStage<Revision> release(
            RoutingContext http, @RestPath String name, @RestQuery @Nullable String lease) {
        long id = Parameters.leaseId("lease", lease == null ? "" : lease);
        return locks.release(context(http), name.getBytes(UTF_8), id).thenApply(reply -> {
            if (reply.deleted() == 0) {
                throw new ProblemException(Problem.notLocked());
            }
            return new Revision(reply.revision());
        });
    }
}
