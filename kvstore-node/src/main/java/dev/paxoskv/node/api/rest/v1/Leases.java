package dev.paxoskv.node.api.rest.v1;

import dev.paxoskv.node.api.rest.request.Parameters;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.ProblemException;
import dev.paxoskv.node.replica.KeyValueService;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.LeaseReply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Leases that requests name or create. */
final class Leases {
    private Leases() {}

    /** A new lease, and its TTL in seconds. */
    record Granted(long id, long ttl) {}

    static long newId() {
        return ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    }

    static String text(long id) {
        return String.format("%016x", id);
    }

    static CompletableFuture<Granted> grant(KeyValueService service, long id, long ttl) {
        return service.write(new GrantLease(id, ttl))
                .thenApply(reply -> new Granted(id, done(reply).ttls().getFirst()));
    }

    static LeaseReply done(Reply reply) {
        return switch (reply) {
            case LeaseReply lease -> lease;
            case Reply.Failure failure -> throw new ProblemException(Problem.of(failure));
            case Reply other -> throw new IllegalStateException("unexpected reply to a lease operation: " + other);
        };
    }

    /**
     * Returns the lease for a key that is written.
     *
     * @param id the parameter {@code lease}: an existing lease
     * @param ttl the parameter {@code ttl}: a new lease only for this key. If the key is not written, the lease expires
     *     unused
     * @return 0 for none
     */
    static CompletableFuture<Long> ofPut(KeyValueService service, @Nullable String id, @Nullable String ttl) {
        if (id != null && ttl != null) {
            throw new ProblemException(Problem.badRequest("lease and ttl cannot be combined"));
        }
        if (ttl != null) {
            return grant(service, newId(), Parameters.seconds("ttl", ttl, 1)).thenApply(Granted::id);
        }
        return CompletableFuture.completedFuture(id == null ? 0L : Parameters.leaseId("lease", id));
    }
}
