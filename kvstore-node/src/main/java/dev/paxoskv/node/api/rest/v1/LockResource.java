package dev.paxoskv.node.api.rest.v1;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.lock.Claim;
import dev.paxoskv.node.api.lock.Queues;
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
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.DeleteReply;
import dev.paxoskv.node.watch.Watches;
import io.vertx.core.json.JsonObject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Locks that end with a lease. Clients of etcd use the same locks. An election is a lock whose value names the leader. */
@Singleton
@Path("/api/v1/locks/{name}")
@Produces(MediaType.APPLICATION_JSON)
public class LockResource {
    private static final long MAX_WAIT_SECONDS = 60;

    private final ClientStore service;
    private final Queues queues;
    private final HttpWorkers workers;
    private final Recorder locks;
    private final Recorder unlocks;
    private final Recorder lookups;

    LockResource(ClientStore service, Watches watches, HttpWorkers workers, RequestMetrics metrics) {
        this.service = service;
        this.workers = workers;
        queues = new Queues(service, watches, workers::execute);
        locks = metrics.recorder("rest", "lock");
        unlocks = metrics.recorder("rest", "unlock");
        lookups = metrics.recorder("rest", "lock_owner");
    }

    /** Acquires the lock for a lease. If the wait times out, the lease keeps its place in the queue. */
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    public CompletionStage<JsonObject> acquire(
            @PathParam("name") String name, @QueryParam("wait") @Nullable String wait, byte[] body) {
        return Recorded.by(locks, () -> {
            long seconds = wait == null ? 0 : Parameters.seconds("wait", wait, 0);
            JsonBody json = JsonBody.of(body, "lease", "value");
            long lease = Parameters.leaseId("lease", json.text("lease"));
            ClientStore client = service.forThisRequest();
            Queues own = queues.of(client);
            byte[] lock = name.getBytes(UTF_8);
            return own.join(lock, lease, json.text("value").getBytes(UTF_8))
                    .thenCompose(claim -> isFirst(own, claim, Math.min(seconds, MAX_WAIT_SECONDS))
                            .thenCompose(first -> first ? granted(claim) : locked(client, lock, claim)));
        });
    }

    private static CompletableFuture<Boolean> isFirst(Queues queues, Claim claim, long seconds) {
        if (claim.isFirst() || seconds == 0) {
            return CompletableFuture.completedFuture(claim.isFirst());
        }
        CompletableFuture<Long> turn = queues.awaitTurn(claim);
        return turn.copy().completeOnTimeout(0L, seconds, TimeUnit.SECONDS).thenApply(revision -> {
            turn.cancel(false);
            return revision != 0;
        });
    }

    private CompletableFuture<JsonObject> granted(Claim claim) {
        queues.grant(claim);
        return CompletableFuture.completedFuture(described(claim));
    }

    /** Fails with what blocks the lock now, or else with what blocked it when the call began. */
    private CompletableFuture<JsonObject> locked(ClientStore client, byte[] name, Claim claim) {
        return client.read(Consistency.STALE)
                .thenApplyAsync(view -> Optional.ofNullable(Queues.owner(view, name)), workers::run)
                .exceptionally(_ -> Optional.ofNullable(claim.owner()))
                .thenApply(owner -> {
                    throw new ProblemException(owner.filter(entry -> !Queues.isContender(name, entry))
                            .map(entry -> Problem.lockedByKey(new String(entry.key(), UTF_8)))
                            .orElseGet(Problem::locked));
                });
    }

    private static JsonObject described(Claim claim) {
        return Utf8.put(new JsonObject(), "key", claim.key())
                .put("lease", Leases.text(claim.lease()))
                .put("revision", Long.toString(claim.createRevision()));
    }

    /** Returns the owner of the lock. */
    @GET
    public CompletionStage<JsonObject> owner(@PathParam("name") String name) {
        return Recorded.by(
                lookups,
                () -> service.read(Consistency.LINEARIZABLE).thenApplyAsync(view -> owner(view, name), workers::run));
    }

    private static JsonObject owner(ReadView view, String name) {
        KeyValue owner = Queues.owner(view, name.getBytes(UTF_8));
        if (owner == null) {
            throw new ProblemException(Problem.notLocked());
        }
        return Utf8.put(Utf8.put(new JsonObject(), "key", owner.key()), "value", owner.value())
                .put("lease", Leases.text(owner.lease()))
                .put("revision", Long.toString(owner.createRevision()));
    }

    /** Releases the lock, or leaves its queue. */
    @DELETE
    public CompletionStage<JsonObject> release(
            @PathParam("name") String name, @QueryParam("lease") @Nullable String lease) {
        return Recorded.by(unlocks, () -> {
            long id = Parameters.leaseId("lease", lease == null ? "" : lease);
            return service.write(DeleteRange.of(Queues.key(name.getBytes(UTF_8), id)))
                    .thenApply(LockResource::released);
        });
    }

    private static JsonObject released(Reply reply) {
        return switch (reply) {
            case DeleteReply deleted
            when deleted.deleted() > 0 -> new JsonObject().put("revision", Long.toString(deleted.revision()));
            case Reply.Failure failure -> throw new ProblemException(Problem.of(failure));
            case Reply _ -> throw new ProblemException(Problem.notLocked());
        };
    }
}
