package dev.paxoskv.node.paxos.standing;

import dev.paxoskv.node.paxos.model.MemberId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether a node may serve.
 *
 * @param exclusion why it may not; null if it may
 * @param differing the members whose data differs from its own. It exchanges no messages with them
 * @param standsBy whether load balancers must keep away, because an etcd may have newer data. It answers clients that ask it
 */
public record Verdict(@Nullable Exclusion exclusion, List<MemberId> differing, boolean standsBy) {
    /** Nothing speaks against the node. */
    public static final Verdict IN = new Verdict(null, List.of());

    public Verdict(@Nullable Exclusion exclusion, List<MemberId> differing) {
        this(exclusion, differing, false);
    }

    public boolean isOut() {
        return exclusion != null;
    }

    public boolean isOutFor(Exclusion.Cause cause) {
        return exclusion != null && exclusion.cause() == cause;
    }

    /** The members whose data is in doubt, as this member sees it: the other ones only if a majority has confirmed its own. */
    public List<MemberId> corrupt(MemberId self) {
        return isOut() && !differing.isEmpty() ? List.of(self) : differing;
    }
}
