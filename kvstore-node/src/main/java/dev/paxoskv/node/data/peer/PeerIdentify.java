package dev.paxoskv.node.data.peer;

import dev.paxoskv.node.data.codec.IntroductionCodec;
import dev.paxoskv.node.data.codec.MalformedException;
import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.peer.v1.IdentifyReply;
import dev.paxoskv.peer.v1.PeerGrpc;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Asks nodes for their identity. Thread-safe. */
public final class PeerIdentify {
    private final Function<String, ManagedChannel> channels;

    /** Uses these connections. */
    public PeerIdentify(PeerChannels channels) {
        this((Function<String, ManagedChannel>) channels::open);
    }

    /** Uses a function that opens a new connection to an address. */
    PeerIdentify(Function<String, ManagedChannel> channels) {
        this.channels = channels;
    }

    /**
     * Asks a node, over a separate connection.
     *
     * @param address its peer address
     * @param asker the introduction of this node
     * @param timeout the timeout
     * @return its introduction; fails if there is no valid response in time. Completed on the thread of the connections
     */
    public CompletableFuture<Introduction> ask(String address, Introduction asker, Duration timeout) {
        CompletableFuture<Introduction> answer = new CompletableFuture<>();
        ManagedChannel channel;
        try {
            channel = channels.apply(address);
        } catch (IllegalArgumentException unusable) {
            return CompletableFuture.failedFuture(unusable);
        }
        var _ = answer.whenComplete((_, _) -> channel.shutdownNow());
        // gRPC would cancel this call at the end of the request that has caused it
        Context.ROOT.run(() -> PeerGrpc.newStub(channel)
                .withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS)
                .identify(IntroductionCodec.encodeRequest(asker), new Answer(answer)));
        return answer;
    }

    private record Answer(CompletableFuture<Introduction> answer) implements StreamObserver<IdentifyReply> {
        @Override
        public void onNext(IdentifyReply reply) {
            try {
                answer.complete(IntroductionCodec.decode(reply));
            } catch (MalformedException broken) {
                answer.completeExceptionally(broken);
            }
        }

        @Override
        public void onError(Throwable failure) {
            answer.completeExceptionally(failure);
        }

        @Override
        public void onCompleted() {
            answer.completeExceptionally(new MalformedException("the response has no introduction"));
        }
    }
}
