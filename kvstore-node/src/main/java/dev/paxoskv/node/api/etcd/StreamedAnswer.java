package dev.paxoskv.node.api.etcd;

import dev.paxoskv.node.replica.request.RequestException;
import dev.paxoskv.node.service.Parts;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Streams a large response to a client as fast as it reads. A client that reads nothing for a minute is disconnected, because
 * an open state uses disk space. The thread that has read a part sends it; all else runs on the event loop.
 *
 * @param <P> the type of a part
 * @param <T> its message type
 */
final class StreamedAnswer<P, T> {
    private static final Executor A_MINUTE_LATER = CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES);

    private final ServerCallStreamObserver<T> observer;
    private final Call<T> call;
    private final Executor loop;
    private @Nullable Source<P, T> source;
    private boolean sending;
    private boolean over;
    private long turns;

    /** The parts, and the message for each. */
    record Source<P, T>(Parts<P> parts, Function<P, T> message) {}

    StreamedAnswer(ServerCallStreamObserver<T> observer, Call<T> call, Executor loop) {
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
            if (over) {
                made.parts().close();
            }
            continueWhenReady();
        });
    }

    private void continueWhenReady() {
        Source<P, T> from = source;
        if (from == null || sending || over) {
            return;
        }
        long turn = ++turns;
        if (!observer.isReady()) {
            A_MINUTE_LATER.execute(() -> loop.execute(() -> cutOffUnlessMoved(turn)));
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

    private void cutOffUnlessMoved(long turn) {
        if (turns == turn) {
            end(() -> call.fail(new RequestException(
                    RequestException.Kind.NOT_SERVING, "the client has read nothing of the answer for a minute")));
        }
    }

    private void end(Runnable answer) {
        if (!over) {
            over = true;
            if (source != null) {
                source.parts().close();
            }
            answer.run();
        }
    }
}
