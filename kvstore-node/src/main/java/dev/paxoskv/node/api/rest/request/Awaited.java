package dev.paxoskv.node.api.rest.request;

import dev.paxoskv.node.replica.KeyValueService;
import dev.paxoskv.node.replica.NodeStatus;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import io.smallrye.common.vertx.VertxContext;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The answer of the store that the request for a resource waits for. If the client disconnects, it is canceled: the node skips
 * what it has not started, and the rest of the request. {@link Exchange} does the same for the other routes.
 */
public final class Awaited {
    private static final String REQUEST = "paxoskv.awaited";

    private @Nullable CompletableFuture<?> answer;
    private boolean disconnected;

    private Awaited() {}

    /** Follows the request that this thread works on, until it ends. */
    public static void follow(RoutingContext routing) {
        Awaited awaited = new Awaited();
        Objects.requireNonNull(Vertx.currentContext(), "not on an event loop").putLocal(REQUEST, awaited);
        routing.addEndHandler(end -> {
            if (end.failed()) {
                awaited.disconnect();
            }
        });
    }

    /** Of the request that this thread works on; an empty one if there is none. */
    public static Awaited current() {
        Context context = Vertx.currentContext();
        Awaited awaited =
                context != null && VertxContext.isDuplicatedContext(context) ? context.getLocal(REQUEST) : null;
        return awaited == null ? new Awaited() : awaited;
    }

    /** Returns a store that remembers for each request which answer it waits for. */
    public static KeyValueService in(KeyValueService node) {
        return new Store(node);
    }

    /** The stages of the last answer and their times, for the log. */
    public synchronized String stages() {
        return KeyValueService.stages(answer);
    }

    private synchronized <T> CompletableFuture<T> set(CompletableFuture<T> next) {
        answer = next;
        if (disconnected) {
            next.cancel(false);
        }
        return next;
    }

    private void disconnect() {
        CompletableFuture<?> unwanted;
        synchronized (this) {
            disconnected = true;
            unwanted = answer;
        }
        if (unwanted != null) {
            unwanted.cancel(false);
        }
    }

    private record Store(KeyValueService node) implements KeyValueService {
        @Override
        public CompletableFuture<Reply> write(Operation operation) {
            return current().set(node.write(operation));
        }

        @Override
        public CompletableFuture<ReadView> read(Consistency consistency, Principal reader) {
            return current().set(node.read(consistency, reader));
        }

        @Override
        public AuthState auth() {
            return node.auth();
        }

        @Override
        public NodeStatus status() {
            return node.status();
        }
    }
}
