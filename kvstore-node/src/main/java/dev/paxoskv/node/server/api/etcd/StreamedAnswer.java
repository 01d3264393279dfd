package dev.paxoskv.node.server.api.etcd;

import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.server.service.Parts;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Streams a large response to a client as fast as it reads. A client that reads nothing for a minute is disconnected, because
 * an open state uses disk space. The thread that has read a part sends it, unless it has read ahead; all else
 * runs on the event loop, which serves its other calls between two parts.
 *
 * @param <P> the type of a part
 * @param <T> its message type
 */
final class StreamedAnswer<P, T> {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final ServerCallStreamObserver<T> observer;
    private final Call<T> call;
    private final Source<P, T> source;
    private final Scope scope;
    private final EventLoops.EventLoop loop;
    private boolean sending;
    private @Nullable CompletableFuture<Optional<P>> ahead;
    private @Nullable Scope deadline;

    /**
     * The parts, and the message for each.
     *
     * @param isLast whether it is known that no part follows
     * @param readsAhead whether to read the next part while the client reads this one
     */
    record Source<P, T>(Parts<P> parts, Function<P, T> message, Predicate<P> isLast, Predicate<P> readsAhead) {
        Source(Parts<P> parts, Function<P, T> message) {
            this(parts, message, _ -> false, _ -> false);
        }
    }

    /** Sends nothing yet. Closes the parts at the end, or with the scope of the request. */
    StreamedAnswer(
            ServerCallStreamObserver<T> observer,
            Call<T> call,
            Source<P, T> source,
            Scope request,
            EventLoops.EventLoop loop) {
        this.observer = observer;
        this.call = call;
        this.source = source;
        this.loop = loop;
        scope = request.onEnd(source.parts()::close);
    }

    void continueWhenReady() {
        if (sending || scope.hasEnded()) {
            return;
        }
        if (deadline != null) {
            deadline.end();
        }
        if (!observer.isReady()) {
            deadline = scope.schedule(loop.timer(), PATIENCE, this::cutOff);
            return;
        }
        sending = true;
        CompletableFuture<Optional<P>> next = ahead == null ? source.parts().next() : ahead;
        ahead = null;
        var _ = next.thenApply(part -> part.isPresent() && send(part.get()))
                .whenCompleteAsync(this::sent, loop::afterPolling);
    }

    /** Returns whether more may follow. The next read starts after the transport has counted this part, and can reuse its array. */
    private boolean send(P part) {
        observer.onNext(source.message().apply(part));
        boolean more = !source.isLast().test(part);
        if (more && source.readsAhead().test(part)) {
            ahead = source.parts().next();
        }
        return more;
    }

    private void sent(@Nullable Boolean more, @Nullable Throwable failure) {
        sending = false;
        if (failure != null) {
            end(() -> call.fail(failure));
        } else if (Boolean.TRUE.equals(more)) {
            continueWhenReady();
        } else {
            end(call::complete);
        }
    }

    private void cutOff() {
        end(() -> call.fail(new RequestException(
                RequestException.Kind.NOT_SERVING, "the client has read nothing of the answer for a minute")));
    }

    /** Ends without an answer, because the client has gone. */
    void stop() {
        scope.end();
    }

    private void end(Runnable answer) {
        if (scope.end()) {
            answer.run();
        }
    }
}
