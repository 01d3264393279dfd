package dev.paxoskv.node.api.etcd;

import dev.paxoskv.node.replica.request.RequestException;
import dev.paxoskv.node.scope.Scope;
import dev.paxoskv.node.service.Parts;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Streams a large response to a client as fast as it reads. A client that reads nothing for a minute is disconnected, because
 * an open state uses disk space. The thread that has read a part sends it, unless it has read ahead; all else
 * runs on the event loop.
 *
 * @param <P> the type of a part
 * @param <T> its message type
 */
final class StreamedAnswer<P, T> {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final ServerCallStreamObserver<T> observer;
    private final Call<T> call;
    private final Scope scope;
    private final EventLoops.EventLoop loop;
    private @Nullable Source<P, T> source;
    private boolean sending;
    private boolean over;
    private @Nullable Scope deadline;

    /** The parts, and the message for each. */
    record Source<P, T>(Parts<P> parts, Function<P, T> message) {}

    StreamedAnswer(ServerCallStreamObserver<T> observer, Call<T> call, Scope scope, EventLoops.EventLoop loop) {
        this.scope = scope;
        this.observer = observer;
        this.call = call;
        this.loop = loop;
        observer.setOnReadyHandler(this::continueWhenReady);
        observer.setOnCancelHandler(() -> end(call::canceled));
    }

    /** Starts to send, unless the client has disconnected. Closes the parts at the end. Thread-safe. */
    void send(Source<P, T> made) {
        loop.execute(() -> {
            source = made;
            scope.onEnd(made.parts()::close);
            continueWhenReady();
        });
    }

    private void continueWhenReady() {
        Source<P, T> from = source;
        if (from == null || sending || over) {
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
        var _ = from.parts()
                .next()
                .thenApply(part -> {
                    part.map(from.message()).ifPresent(observer::onNext);
                    return part.isPresent();
                })
                .whenCompleteAsync(this::sent, loop);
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

    private void end(Runnable answer) {
        if (!over) {
            over = true;
            scope.end();
            answer.run();
        }
    }
}
