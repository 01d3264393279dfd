package dev.paxoskv.node.port.grpc;

import dev.paxoskv.node.admission.Ledger;
import dev.paxoskv.node.admission.MemoryLimits;
import io.grpc.Context;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Counts the bytes of a request that has not arrived completely, and limits its time. Everything runs on the event loop of the
 * connection.
 *
 * <p>gRPC keeps what has arrived of a message until it is complete, and lets the client send more. The flow control of HTTP/2
 * does not limit that.
 */
final class IncomingRequest extends ServerStreamTracer {
    static final Context.Key<IncomingRequest> KEY = Context.key("incoming-request");

    /** Less than this is not counted: the number of calls limits its memory. */
    private static final int SMALL = 4 << 10;

    private final MemoryLimits limits;
    private long arrived;
    private int stream;
    private Ledger.@Nullable Charge charge;
    private @Nullable LimitedCall<?, ?> call;
    private @Nullable ArrivalDeadlines deadlines;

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
    void belongsTo(LimitedCall<?, ?> its, int id, ArrivalDeadlines ofLoop) {
        stream = id;
        call = its;
        deadlines = ofLoop;
        its.scope().onEnd(this::release);
        if (its.getMethodDescriptor().getType().clientSendsOneMessage()) {
            ofLoop.begin(this);
        }
    }

    @Override
    public void inboundWireSize(long bytes) {
        arrived += bytes;
        LimitedCall<?, ?> its = call;
        ArrivalDeadlines ofLoop = deadlines;
        if (arrived <= SMALL || its == null || ofLoop == null || its.scope().hasEnded()) {
            return;
        }
        if (charge == null) {
            charge = its.connection()
                    .requestOf(stream, its.scope(), limits.requests())
                    .charge(its.scope());
        }
        if (!its.connection().countArrived(charge, arrived)) {
            its.reject(LimitedCall.TOO_MANY);
            deadlines = null;
            ofLoop.end(this);
            release();
            return;
        }

        ofLoop.begin(this);
    }

    boolean wasDelayedSince(long nanos) {
        return call != null && call.connection().arrivals().wereDelayedSince(nanos);
    }

    /** The time is over. */
    void late() {
        LimitedCall<?, ?> its = call;
        if (its != null) {
            its.reject(Status.DEADLINE_EXCEEDED.withDescription("the request did not arrive completely within "
                    + limits.arrival().toSeconds() + " seconds"));
        }
        release();
    }

    @Override
    public void inboundMessageRead(int number, long wireSize, long size) {
        release();
    }

    private void release() {
        if (arrived > SMALL && charge != null) {
            charge.clear();
        }
        arrived = 0;
        if (deadlines != null) {
            deadlines.end(this);
        }
    }
}
