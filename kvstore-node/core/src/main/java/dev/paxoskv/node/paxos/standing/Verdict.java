package dev.paxoskv.node.paxos.standing;

import dev.paxoskv.node.paxos.model.MemberId;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether a node may serve.
 *
 * @param exclusion why it may not; null if it may
 * @param differing the members whose data differs from its own. It exchanges no messages with them
 * @param standsBy whether load balancers must keep away, because an etcd may have newer data. It answers clients that ask it
 * @param trust what the comparisons with other members say about its data
 * @param suspects the members that store other keys or values, although they have applied the same commands
 */
public record Verdict(
        @Nullable Exclusion exclusion,
        List<MemberId> differing,
        boolean standsBy,
        Trust trust,
        List<MemberId> suspects) {
    /** Nothing speaks against the node. */
    public static final Verdict IN = new Verdict(null, List.of());

    /** What is known about the data of a member, from the best to the worst. */
    public enum Trust {
        /** No member contradicts it, or a majority has the same. */
        TRUSTED,
        /** A member contradicts it, and no majority has taken a side. */
        UNCONFIRMED,
        /** A majority contradicts it. */
        OUTVOTED
    }

    public Verdict(@Nullable Exclusion exclusion, List<MemberId> differing) {
        this(exclusion, differing, false);
    }

    public Verdict(@Nullable Exclusion exclusion, List<MemberId> differing, boolean standsBy) {
        this(exclusion, differing, standsBy, Trust.TRUSTED, List.of());
    }

    /** Whether no member may copy the state of this one, because the copy would then count as a second opinion. */
    public boolean isDisputed() {
        return trust != Trust.TRUSTED;
    }

    /** Whether the node is out only because it has not yet heard enough members. */
    public boolean awaitsConfirmation() {
        return trust == Trust.UNCONFIRMED && isOutFor(Exclusion.Cause.DIVERGED);
    }

    public boolean isOut() {
        return exclusion != null;
    }

    public boolean isOutFor(Exclusion.Cause cause) {
        return exclusion != null && exclusion.cause() == cause;
    }

    /** The members whose data is in doubt, as this member sees it: itself too, unless a majority has confirmed its own. */
    public List<MemberId> corrupt(MemberId self) {
        if (trust == Trust.OUTVOTED || (isOut() && !differing.isEmpty())) {
            return List.of(self);
        }
        return isDisputed()
                ? Stream.concat(Stream.of(self), contradicting().stream())
                        .sorted()
                        .toList()
                : contradicting();
    }

    /** The members with another history or other stored data. */
    public List<MemberId> contradicting() {
        return suspects.isEmpty()
                ? differing
                : Stream.concat(differing.stream(), suspects.stream())
                        .distinct()
                        .toList();
    }
}
