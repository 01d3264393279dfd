package dev.paxoskv.node.server.api.etcd;

import dev.paxoskv.node.server.admission.Rejections;
import dev.paxoskv.node.server.api.etcd.EventLoops.EventLoop;
import dev.paxoskv.node.server.service.RequestContext;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Outcome;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Recorder;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A request that waits for its response, which is sent exactly once. If the client cancels the call or its deadline passes,
 * the services skip the remaining work.
 *
 * @param <T> the message type of the response
 */
final class Call<T> {
    private final ServerCallStreamObserver<T> observer;
    private final RequestContext request;
    private final EventLoop loop;
    private final Rejections rejections;

    /** Only for the event loop. */
    private @Nullable StreamedAnswer<?, T> streamed;

    /** Create it while the call starts, because callbacks for client events can only be registered then. */
    Call(StreamObserver<T> observer, Recorder recorder, EventLoop loop, Rejections rejections) {
        this.rejections = rejections;
        this.observer = (ServerCallStreamObserver<T>) observer;
        this.loop = loop;
        request = EtcdApi.request().on(loop, loop.timer()).measuredBy(recorder);
        this.observer.setOnCancelHandler(this::canceled);
        this.observer.setOnReadyHandler(this::ready);
    }

    /** Calls a service, and sends the message that it completes with. The thread that has the message also encodes it. */
    void answer(Function<RequestContext, CompletableFuture<T>> work) {
        run(work, this::send);
    }

    /** The same, with a function that creates the message. */
    <V> void answer(Function<RequestContext, CompletableFuture<V>> work, Function<V, T> message) {
        run(work, result -> send(message.apply(result)));
    }

    /** The same for a service that answers immediately. */
    void answerNow(Function<RequestContext, T> work) {
        answer(context -> CompletableFuture.completedFuture(work.apply(context)));
    }

    /** Starts the work when the event loop has read all requests that have arrived, so that the node gets them together. */
    void answerInBatch(Function<RequestContext, CompletableFuture<T>> work) {
        runInBatch(work, this::send);
    }

    /** The same, but passes the result on to a step that answers. */
    <V> void runInBatch(Function<RequestContext, CompletableFuture<V>> work, Consumer<V> next) {
        loop.afterReading(() -> run(work, next));
    }

    /** Calls a service, and sends its parts as fast as the client reads. */
    <P> void stream(Function<RequestContext, CompletableFuture<StreamedAnswer.Source<P, T>>> work) {
        run(work, this::sendParts);
    }

    /** Sends a first message, and then the parts as fast as the client reads. */
    void stream(T first, StreamedAnswer.Source<?, T> rest) {
        if (!request.isCanceled()) {
            observer.onNext(first);
        }
        sendParts(rest);
    }

    private void sendParts(StreamedAnswer.Source<?, T> source) {
        loop.execute(() -> {
            streamed = new StreamedAnswer<>(observer, this, source, request.scope(), loop);
            if (request.isCanceled()) {
                streamed.stop();
            }
            ready();
        });
    }

    private void ready() {
        if (streamed != null) {
            streamed.continueWhenReady();
        }
    }

    /** Calls a service, and passes its result on to a step that answers. */
    <V> void run(Function<RequestContext, CompletableFuture<V>> work, Consumer<V> next) {
        if (request.isCanceled()) {
            return;
        }
        try {
            var _ = work.apply(request).whenComplete((result, failure) -> finish(result, failure, next));
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    private <V> void finish(V result, @Nullable Throwable failure, Consumer<V> next) {
        if (failure != null) {
            // the consensus thread may fail thousands of requests at once
            loop.execute(() -> fail(failure));
            return;
        }
        try {
            next.accept(result);
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    /** Sends the only message of the response. */
    void send(T message) {
        if (request.isCanceled()) {
            return;
        }
        request.ended(Outcome.OK);
        if (request.mayHaveTakenEffect()) {
            ExecutedWrite.answer(observer, message);
        } else {
            observer.onNext(message);
        }
        observer.onCompleted();
    }

    /** Completes a response whose parts were already sent. */
    void complete() {
        request.ended(Outcome.OK);
        observer.onCompleted();
    }

    /** The client has canceled the call. */
    private void canceled() {
        request.ended(Outcome.CANCELED);
        request.cancel();
        if (streamed != null) {
            streamed.stop();
        }
    }

    void fail(Throwable failure) {
        if (!request.isCanceled()) {
            rejections.count(failure);
            Throwable reported = request.mayHaveTakenEffect() ? EtcdErrors.afterEffect(failure) : failure;
            request.ended(EtcdErrors.outcomeOf(reported));
            observer.onError(new Failure(EtcdErrors.logged(reported)));
        }
    }

    /** Only carries a status to gRPC. Under overload most calls fail, so it has no stack trace. */
    private static final class Failure extends StatusRuntimeException {
        Failure(Status status) {
            super(status);
        }

        @Override
        public synchronized Throwable fillInStackTrace() {
            return this;
        }
    }
}
