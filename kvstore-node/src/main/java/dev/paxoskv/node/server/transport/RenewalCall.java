package dev.paxoskv.node.server.transport;

import dev.paxoskv.peer.v1.Handshake;
import dev.paxoskv.peer.v1.PeerGrpc;
import dev.paxoskv.peer.v1.RenewalsReply;
import dev.paxoskv.peer.v1.RenewalsRequest;
import io.grpc.Channel;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A request to a peer to remember renewals of leases.
 *
 * @param remembered the result
 */
record RenewalCall(CompletableFuture<Boolean> remembered) implements StreamObserver<RenewalsReply> {
    private static final int TIMEOUT_SECONDS = 1;

    /** Sends the request. A member without this function answers with an error. */
    static CompletableFuture<Boolean> send(Channel channel, Handshake hello, List<Long> leases, long renewals) {
        RenewalCall call = new RenewalCall(new CompletableFuture<>());
        PeerGrpc.newStub(channel)
                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .rememberRenewals(
                        RenewalsRequest.newBuilder()
                                .setHello(hello)
                                .addAllLeases(leases)
                                .setRenewals(renewals)
                                .build(),
                        call);
        return call.remembered;
    }

    @Override
    public void onNext(RenewalsReply reply) {
        remembered.complete(reply.getRemembered());
    }

    @Override
    public void onError(Throwable failure) {
        remembered.complete(false);
    }

    @Override
    public void onCompleted() {
        remembered.complete(false);
    }
}
