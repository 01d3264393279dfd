package dev.paxoskv.node.replica.peers;

import dev.paxoskv.node.paxos.model.MemberId;
import java.util.concurrent.CompletableFuture;

/** Asks other members for a report. Questions and answers are opaque to the transport. */
public interface PeerReports {
    /** For a node without a network. */
    PeerReports NONE = (_, _) -> CompletableFuture.completedFuture(new Unreachable("no connection"));

    /** Does not block. Completes within a few seconds, on a network thread, and never fails. */
    CompletableFuture<Answer> ask(MemberId member, byte[] question);

    /** The result of a question. */
    sealed interface Answer {}

    record Report(byte[] bytes) implements Answer {}

    /** The member runs, but has no report, for example because its version is older. */
    record Declined(String reason) implements Answer {}

    record Unreachable(String reason) implements Answer {}
}
