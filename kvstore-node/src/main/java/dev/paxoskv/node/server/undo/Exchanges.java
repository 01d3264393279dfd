package dev.paxoskv.node.server.undo;

import dev.paxoskv.node.data.undo.ErasureFile;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.peers.PeerReports;
import dev.paxoskv.node.undo.MissingHistoryException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges the erasures with the other members, on behalf of requests. An erasure counts once a majority has stored it, so a
 * member that has heard from a majority knows all of them, even if it was down. Thread-safe; no call blocks.
 */
final class Exchanges {
    private final Surroundings around;
    private final ErasureFile erasures;
    private final Executor disk;
    private final Map<MemberId, Line> lines = new ConcurrentHashMap<>();

    /**
     * How a member has responded.
     *
     * @param answer null if it is unreachable, or keeps no undo history
     */
    record Response(Member member, boolean isReached, Messages.@Nullable Answer answer) {
        boolean hasStored() {
            return answer != null && answer.isDurable();
        }

        boolean has(MissingHistoryException missing) {
            return answer != null && missing.isIn(answer.oldest(), answer.oldestMillis());
        }
    }

    /** @param disk runs the work that may wait for the disk */
    Exchanges(Surroundings around, ErasureFile erasures, Executor disk) {
        this.around = around;
        this.erasures = erasures;
        this.disk = disk;
    }

    /** Asks all other members. Each question is sent after this call. */
    private List<CompletableFuture<Response>> ask() {
        List<Member> others = around.others();
        lines.keySet().retainAll(others.stream().map(Member::id).toList());
        return others.stream()
                .map(member ->
                        lines.computeIfAbsent(member.id(), _ -> new Line()).ask(member))
                .toList();
    }

    /** Completes with the responses of all other members, within a few seconds. */
    CompletableFuture<List<Response>> withAll() {
        List<CompletableFuture<Response>> calls = ask();
        return CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> calls.stream().map(CompletableFuture::join).toList());
    }

    /** Completes with true as soon as a majority of the voters is reached, or with false if it is not. */
    CompletableFuture<Boolean> withMajority() {
        CompletableFuture<Boolean> reached = new CompletableFuture<>();
        Set<MemberId> heard = ConcurrentHashMap.newKeySet();
        Consumer<MemberId> count = member -> {
            heard.add(member);
            if (isMajority(heard)) {
                erasures.recovered();
                reached.complete(true);
            }
        };
        if (!erasures.isLost()) {
            count.accept(around.self());
        }
        CompletableFuture<?>[] calls = ask().stream()
                .map(call -> call.thenAccept(response -> {
                    // one that has not stored what it knows may have lost its file
                    if (response.isReached && (response.answer == null || response.hasStored())) {
                        count.accept(response.member.id());
                    }
                }))
                .toArray(CompletableFuture<?>[]::new);
        var _ = CompletableFuture.allOf(calls).whenComplete((_, _) -> reached.complete(false));
        return reached;
    }

    boolean isMajority(Collection<MemberId> members) {
        List<MemberId> voters = around.configuration().get().voters();
        return voters.stream().filter(members::contains).count() > voters.size() / 2;
    }

    /** The calls to one member. One is open at a time, and all requests that arrive meanwhile share the next one. */
    private final class Line {
        private CompletableFuture<?> open = CompletableFuture.completedFuture(null);
        private @Nullable CompletableFuture<Response> next;

        synchronized CompletableFuture<Response> ask(Member member) {
            CompletableFuture<Response> shared = next;
            if (shared == null) {
                CompletableFuture<Response> created = new CompletableFuture<>();
                next = created;
                var _ = open.whenComplete((_, _) -> send(member, created));
                shared = created;
            }
            return shared;
        }

        private void send(Member member, CompletableFuture<Response> response) {
            synchronized (this) {
                open = response;
                next = null;
            }
            var _ = around.peers()
                    .ask(member.id(), new Messages.Question(erasures.known(), 0).encode())
                    .thenApplyAsync(reply -> heard(member, reply), disk)
                    .whenComplete((heard, failure) ->
                            response.complete(failure == null ? heard : new Response(member, false, null)));
        }
    }

    private Response heard(Member member, PeerReports.Answer reply) {
        if (reply instanceof PeerReports.Report(byte[] bytes)) {
            Messages.Answer answer = Messages.Answer.decode(bytes);
            erasures.add(answer.erasures());
            return new Response(member, true, answer);
        }
        return new Response(member, reply instanceof PeerReports.Declined, null);
    }
}
