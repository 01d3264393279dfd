package dev.paxoskv.node.server.port.grpc;

import dev.paxoskv.node.server.api.etcd.EtcdErrors;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCall.Listener;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A call whose service starts later. Only a few events wait here: nobody asks for messages until then, so flow control holds
 * them back. Everything runs on the event loop of the connection.
 */
final class DelayedStart<Q> extends Listener<Q> {
    private final ServerCall<Q, ?> call;
    private final Runnable abandon;
    private final Queue<Consumer<Listener<Q>>> events = new ArrayDeque<>();
    private Listener<Q> service = new Listener<>() {};
    private boolean holding = true;
    private boolean canceled;

    /** {@code abandon} runs if the call is canceled while it waits. */
    DelayedStart(ServerCall<Q, ?> call, Runnable abandon) {
        this.call = call;
        this.abandon = abandon;
    }

    /** Starts the service in the current context once the condition completes. If that fails, so does the call. */
    Listener<Q> after(CompletableFuture<?> condition, Executor loop, Supplier<Listener<Q>> starter) {
        Executor inContext = Context.current().fixedContextExecutor(loop);
        var _ = condition.whenCompleteAsync((_, failure) -> start(failure, starter), inContext);
        return this;
    }

    private void start(@Nullable Throwable failure, Supplier<Listener<Q>> starter) {
        if (failure != null && !canceled) {
            call.close(EtcdErrors.logged(failure), new Metadata());
        } else if (!canceled) {
            attempt(() -> service = starter.get());
        }
        while (!events.isEmpty()) {
            attempt(() -> events.remove().accept(service));
        }
        holding = false;
    }

    private void attempt(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException failure) {
            call.close(EtcdErrors.logged(failure), new Metadata());
        }
    }

    private void tell(Consumer<Listener<Q>> event) {
        if (holding) {
            events.add(event);
        } else {
            event.accept(service);
        }
    }

    @Override
    public void onMessage(Q message) {
        tell(listener -> listener.onMessage(message));
    }

    @Override
    public void onHalfClose() {
        tell(Listener::onHalfClose);
    }

    @Override
    public void onReady() {
        tell(Listener::onReady);
    }

    @Override
    public void onComplete() {
        tell(Listener::onComplete);
    }

    @Override
    public void onCancel() {
        if (holding) {
            canceled = true;
            abandon.run();
        }
        tell(Listener::onCancel);
    }
}
