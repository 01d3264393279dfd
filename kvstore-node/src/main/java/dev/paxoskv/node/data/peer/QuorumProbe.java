package dev.paxoskv.node.data.peer;

import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.formation.PeerList;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.platform.network.GrpcChannels;
import dev.paxoskv.node.platform.network.Sockets;
import dev.paxoskv.node.platform.tls.ClientTls;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Asks peer ports who runs there, for commands that run without a node. Unlike the ports for clients, a peer port names its
 * cluster without a login.
 */
public final class QuorumProbe {
    /** Enough for the first TLS handshake of a process on a busy machine. Only a host that does not answer takes that long. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** It has no place in its list, so no node takes it for a founder or a new member. */
    private static final Introduction STRANGER = new Introduction(
            new MemberId(1),
            "probe",
            0,
            new PeerList(List.of(new ListedPeer(1, ":0", ":0", ":0"))),
            null,
            MemberId.NONE);

    private QuorumProbe() {}

    /** A member that answers, and its cluster as it knows it. It serves only while that cluster has a quorum. */
    public record Running(String address, Introduction member, Membership cluster) {}

    /**
     * What the addresses have answered. One that refuses the connection is in none of these, because nothing runs there.
     *
     * @param rejecting the addresses at which something listens that gives no answer, usually because it needs a certificate
     * @param silent the addresses that neither answer nor refuse, as those of a lost, paused or cut-off machine
     * @param unusable the addresses that cannot be called, although a node may listen there
     */
    public record Result(List<Running> running, Set<String> rejecting, Set<String> silent, Set<String> unusable) {}

    private record Question(String address, CompletableFuture<Introduction> answer) {}

    /**
     * Asks all addresses at once, in plain text and with TLS.
     *
     * @param tls null to use only plain text
     */
    public static Result ask(Collection<String> addresses, @Nullable ClientTls tls) {
        EventLoopGroup thread = Sockets.eventLoops(1, "probe");
        try {
            List<PeerIdentify> ways = new ArrayList<>(List.of(identify(thread, NettyChannelBuilder::usePlaintext)));
            if (tls != null) {
                ways.add(identify(thread, tls::secure));
            }
            List<Question> questions = addresses.stream()
                    .distinct()
                    .flatMap(address ->
                            ways.stream().map(way -> new Question(address, way.ask(address, STRANGER, TIMEOUT))))
                    .toList();
            return collect(questions);
        } finally {
            var _ = thread.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }

    private static PeerIdentify identify(EventLoopGroup thread, UnaryOperator<NettyChannelBuilder> security) {
        return new PeerIdentify(address -> security.apply(GrpcChannels.to(address)
                        .eventLoopGroup(thread)
                        .channelType(Sockets.connection())
                        .proxyDetector(_ -> null)
                        .disableServiceConfigLookUp())
                .build());
    }

    private static Result collect(List<Question> questions) {
        List<Running> running = new ArrayList<>();
        Set<String> answering = new TreeSet<>();
        Set<String> rejecting = new TreeSet<>();
        Set<String> silent = new TreeSet<>();
        Set<String> unusable = new TreeSet<>();
        for (Question question : questions) {
            try {
                Introduction answer = question.answer().join();
                Membership theirs = answer.membership();
                if (answering.add(question.address()) && theirs != null) {
                    running.add(new Running(question.address(), answer, theirs));
                }
            } catch (CompletionException failure) {
                switch (NoAnswer.of(failure)) {
                    case SILENT -> silent.add(question.address());
                    case UNUSABLE -> unusable.add(question.address());
                    case REJECTING -> rejecting.add(question.address());
                    case VACANT -> {}
                }
            }
        }
        rejecting.removeAll(answering);
        silent.removeAll(answering);
        silent.removeAll(rejecting);
        return new Result(running, rejecting, silent, unusable);
    }
}
