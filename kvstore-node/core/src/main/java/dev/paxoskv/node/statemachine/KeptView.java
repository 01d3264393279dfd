package dev.paxoskv.node.statemachine;

import java.util.OptionalLong;

/** A view with all that the member still has of its revisions. Its authors are not filtered for a reader. */
public final class KeptView {
    private final ReadView state;
    private final long compacted;
    private final ReadView.Local local;
    private final RevisionAuthors.Known authors;

    KeptView(ReadView state, long compacted, ReadView.Local local) {
        this.compacted = compacted;
        this.state = state;
        this.local = local;
        this.authors = local.authors().known();
    }

    /** The state, whose compacted revision is the oldest one that is kept. */
    public ReadView state() {
        return state;
    }

    /** The compacted revision that clients see. */
    public long compacted() {
        return compacted;
    }

    /** The revision up to which the undo history needs no changes; empty if the member keeps none for it. */
    public OptionalLong released() {
        return local.keptRevision() == KeptRevisions.NONE
                ? OptionalLong.empty()
                : OptionalLong.of(local.keptRevision());
    }

    /** The member has forgotten who made the revisions up to this one. */
    public long authorsAfter() {
        return authors.from() - 1;
    }

    public Author authorOf(long revision) {
        return authors.get(revision);
    }

    /** Returns when a revision was written, at least to the second; 0 if that is unknown. */
    public long millisOf(long revision) {
        long exact = local.kept().millisOf(revision);
        return exact != 0 ? exact : state.times().timeOf(revision).orElse(0);
    }

    /** The times that the revisions after {@link #released} have put in doubt. */
    public ClockDoubt doubt() {
        return local.kept().doubt();
    }
}
