package dev.paxoskv.node.server.port.grpc;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;

/** A call without a transport, for tests of interceptors. A test overrides what it observes. */
class StubCall<Q, A> extends ServerCall<Q, A> {
    private final MethodDescriptor<Q, A> method;

    StubCall(MethodDescriptor<Q, A> method) {
        this.method = method;
    }

    @Override
    public void request(int messages) {}

    @Override
    public void sendHeaders(Metadata headers) {}

    @Override
    public void sendMessage(A message) {}

    @Override
    public void close(Status status, Metadata trailers) {
        throw status.asRuntimeException();
    }

    @Override
    public boolean isCancelled() {
        return false;
    }

    @Override
    public MethodDescriptor<Q, A> getMethodDescriptor() {
        return method;
    }
}
