package dev.paxoskv.node.server.port.grpc;

import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.admission.Http2Intake;
import dev.paxoskv.node.server.admission.Ledger;
import dev.paxoskv.node.server.admission.MemoryLimits;
import dev.paxoskv.node.server.api.etcd.EtcdErrors;
import dev.paxoskv.node.server.api.etcd.PiecewiseMessage;
import dev.paxoskv.node.server.replica.request.Limit;
import io.grpc.Context;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.ServerCall;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Counts the bytes of a request that has not arrived completely, and limits its time. Everything runs on the event loop of the
 * connection.
 *
 * <p>gRPC keeps what has arrived of a message until it is complete, and lets the client send more. The flow control of HTTP/2
 * does not limit that. If a call has only one request, gRPC then keeps the decoded message until the client ends its stream, which
 * a proxy can do much later. So such a request has arrived only then.
 */
final class IncomingRequest extends ServerStreamTracer {
    static final Context.Key<IncomingRequest> KEY = Context.key("incoming-request");

    /** Less than this is not counted: the number of calls limits its memory. */
    private static final int SMALL = 4 << 10;

    private final MemoryLimits limits;
    private long arrived;
    private int stream;
    private boolean isOnlyRequest;
    private Ledger.@Nullable Charge charge;
    private @Nullable LimitedCall<?, ?> call;
    private @Nullable Scope deadline;

    IncomingRequest(MemoryLimits limits) {
        this.limits = limits;
    }

    @Override
    public Context filterContext(Context context) {
        return context.withValue(KEY, this);
    }

    /**
     * Tells the call of the request, which is rejected if the request is too slow or if too much arrives at once. A stream may
     * have no request for a long time.
     */
    void belongsTo(LimitedCall<?, ?> its, int id) {
        stream = id;
        call = its;
        isOnlyRequest = its.getMethodDescriptor().getType().clientSendsOneMessage();
        if (isOnlyRequest) {
            startDeadline(its);
            Http2Intake intake = its.connection().intake();
            if (intake != null) {
                intake.expectOneMessage(id);
            }
        }
    }

    /** Returns the listener of the call, through which this object learns when its only request has arrived. */
    <Q> ServerCall.Listener<Q> follow(ServerCall.Listener<Q> next) {
        if (!isOnlyRequest) {
            return next;
        }
        return new SimpleForwardingServerCallListener<>(next) {
            @Override
            public void onMessage(Q message) {
                countDecoded(PiecewiseMessage.sizeOf(message));
                super.onMessage(message);
            }

            @Override
            public void onHalfClose() {
                super.onHalfClose(); // first, because the queue of the request takes over its memory
                release();
            }
        };
    }

    /**
     * Counts the heap of a parsed request, or rejects the call. The messages of a stream need no count, because its service gets
     * each of them at once.
     */
    boolean admits(long bytes) {
        LimitedCall<?, ?> its = call;
        if (its != null && isOnlyRequest && !its.memory().countDecoded(bytes)) {
            its.connection().rejected(Limit.REQUEST_BYTES);
            reject(EtcdErrors.TOO_MANY);
        }
        return call != null;
    }

    /** A compressed message has grown. It counts only if the end of its stream has not come with it. */
    private void countDecoded(long size) {
        LimitedCall<?, ?> its = call;
        if (its != null && size > Math.max(arrived, SMALL)) {
            its.connection().later(() -> {
                if (deadline != null) {
                    inboundWireSize(size - arrived);
                }
            });
        }
    }

    @Override
    public void inboundWireSize(long bytes) {
        arrived += bytes;
        LimitedCall<?, ?> its = call;
        if (arrived <= SMALL || its == null || its.scope().hasEnded()) {
            return;
        }
        if (charge == null) {
            charge = its.connection()
                    .requestOf(stream, its.scope(), limits.requests())
                    .charge(its.scope());
        }
        if (!its.connection().countArrived(charge, arrived)) {
            reject(EtcdErrors.TOO_MANY);
        } else if (deadline == null) {
            startDeadline(its);
        }
    }

    private void startDeadline(LimitedCall<?, ?> its) {
        deadline = its.scope().child();
        its.connection().arrivals().limit(deadline, limits.arrival(), () -> reject(tooSlow()));
    }

    private Status tooSlow() {
        return Status.DEADLINE_EXCEEDED.withDescription("the request did not arrive completely within "
                + limits.arrival().toSeconds() + " seconds");
    }

    void reject(Status why) {
        if (call != null) {
            call.reject(why);
        }
        call = null;
        release();
    }

    @Override
    public void inboundMessageRead(int number, long wireSize, long size) {
        if (!isOnlyRequest) {
            release();
        }
    }

    private void release() {
        if (arrived > SMALL && charge != null) {
            charge.clear();
        }
        arrived = 0;
        if (deadline != null) {
            deadline.end();
            deadline = null;
        }
    }
}
