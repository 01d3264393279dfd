package dev.paxoskv.node.tools.bench;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Calls with one request and one response.
 *
 * @param timeoutMillis the deadline of each call
 */
record EtcdCalls(long timeoutMillis) {
    private static final int MAX_DESCRIPTION = 120;

    /** Looks at a response: null for success, else the kind of error. */
    interface Check<A> {
        @Nullable String errorIn(A response);
    }

    <Q, A> void call(Channel channel, MethodDescriptor<Q, A> method, Q request, Completion completion, Check<A> check) {
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS);
        ClientCalls.asyncUnaryCall(channel.newCall(method, options), request, new Answer<>(completion, check));
    }

    /** The kind of error of a failed call. */
    static String kindOf(Throwable problem) {
        Status status = Status.fromThrowable(problem);
        String description = status.getDescription() == null ? "" : ": " + status.getDescription();
        return status.getCode() + shorten(status.getCode() == Status.Code.DEADLINE_EXCEEDED ? "" : description);
    }

    private static String shorten(String text) {
        return text.length() > MAX_DESCRIPTION ? text.substring(0, MAX_DESCRIPTION) : text;
    }

    /** Completes when the call has ended, not when its message arrives: the next request then finds the stream closed. */
    private static final class Answer<A> implements StreamObserver<A> {
        private final Completion completion;
        private final Check<A> check;
        private @Nullable String error = "no answer";

        Answer(Completion completion, Check<A> check) {
            this.completion = completion;
            this.check = check;
        }

        @Override
        public void onNext(A response) {
            error = check.errorIn(response);
        }

        @Override
        public void onError(Throwable problem) {
            completion.done(kindOf(problem));
        }

        @Override
        public void onCompleted() {
            completion.done(error);
        }
    }
}
