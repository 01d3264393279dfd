package dev.paxoskv.node.server.transport;

import com.google.protobuf.ByteString;
import dev.paxoskv.node.server.replica.peers.PeerReports;
import dev.paxoskv.peer.v1.Handshake;
import dev.paxoskv.peer.v1.PeerGrpc;
import dev.paxoskv.peer.v1.ReportReply;
import dev.paxoskv.peer.v1.ReportRequest;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A request to a peer for a report. */
record ReportCall(CompletableFuture<PeerReports.Answer> answer) implements StreamObserver<ReportReply> {
    private static final int TIMEOUT_SECONDS = 2;

    static CompletableFuture<PeerReports.Answer> send(Channel channel, Handshake hello, byte[] question) {
        ReportCall call = new ReportCall(new CompletableFuture<>());
        PeerGrpc.newStub(channel)
                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .report(
                        ReportRequest.newBuilder()
                                .setHello(hello)
                                .setQuestion(ByteString.copyFrom(question))
                                .build(),
                        call);
        return call.answer;
    }

    @Override
    public void onNext(ReportReply reply) {
        answer.complete(new PeerReports.Report(reply.getReport().toByteArray()));
    }

    @Override
    public void onError(Throwable failure) {
        Status status = Status.fromThrowable(failure);
        answer.complete(
                switch (status.getCode()) {
                    case FAILED_PRECONDITION -> new PeerReports.Declined(String.valueOf(status.getDescription()));
                    case DEADLINE_EXCEEDED ->
                        new PeerReports.Unreachable("no answer within " + TIMEOUT_SECONDS + " seconds");
                    default -> new PeerReports.Unreachable("the connection has failed");
                });
    }

    @Override
    public void onCompleted() {
        answer.complete(new PeerReports.Declined("it has sent no report"));
    }
}
