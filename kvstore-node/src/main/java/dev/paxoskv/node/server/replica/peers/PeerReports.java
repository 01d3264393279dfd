package dev.paxoskv.node.server.replica.peers;

import dev.paxoskv.node.paxos.model.MemberId;
import java.util.concurrent.CompletableFuture;

/** Asks other members for a report. Questions and answers are opaque to the transport. */
public interface PeerReports {
    /** For a node without a network. */
    PeerReports NONE = (_, _) -> CompletableFuture.completedFuture(new Unreachable("no connection"));

    /** The start of the reason of {@link Unreachable} if a node of another cluster has the member's address. */
    String OTHER_CLUSTER = "its address answers for another cluster";

    /** The start of the reason of {@link Unreachable} if the member has applied other entries than this node. */
    String OTHER_DATA = "its data differs";

    /** Does not block. Completes within a few seconds, on a network thread, and never fails. */
    CompletableFuture<Answer> ask(MemberId member, byte[] question);

    /** The result of a question. */
    sealed interface Answer {}

    record Report(byte[] bytes) implements Answer {}

    /** The member runs, but has no report. */
    record Declined(String reason) implements Answer {}

    record Unreachable(String reason) implements Answer {}
}
