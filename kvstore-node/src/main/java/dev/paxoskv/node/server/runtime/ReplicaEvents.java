package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.paxos.Effect.Role;
import dev.paxoskv.node.paxos.ElectionCause;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.standing.Standing;
import dev.paxoskv.node.server.replica.ReplicaListener;
import dev.paxoskv.node.server.service.Chronicle;
import dev.paxoskv.node.server.transport.PeerTransport;
import dev.paxoskv.node.server.transport.SharedStanding;
import dev.paxoskv.node.server.transport.formation.FormationRunner;
import dev.paxoskv.node.server.watch.Watches;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Forwards events of a replica to the metrics and the timeline, configurations to the transport, and new states to the watchers. */
record ReplicaEvents(
        NodeMetrics metrics,
        PeerTransport transport,
        FormationRunner formation,
        Watches watches,
        Chronicle chronicle,
        SharedStanding standing,
        BooleanSupplier isCopying)
        implements ReplicaListener {

    @Override
    public void configurationChanged(Configuration lastSettled, Configuration latest) {
        transport.members(lastSettled, latest);
        formation.learned(latest);
        chronicle.changed();
        metrics.configurationChanged(lastSettled, latest);
    }

    @Override
    public void leadershipChanged(Role role, Ballot leader) {
        metrics.leadershipChanged(role, leader);
        chronicle.changed();
    }

    @Override
    public void executed(Operation command, Reply reply) {
        chronicle.executed(command, reply);
        metrics.executed(command, reply);
    }

    @Override
    public void election(ElectionCause cause, String reason) {
        metrics.election(cause, reason);
        metrics.vitals().election(cause.ballot().round(), reason);
    }

    @Override
    public boolean hasWatchers() {
        return watches.watchers() > 0;
    }

    @Override
    public void ticksDropped(long ticks) {
        metrics.ticksDropped(ticks);
    }

    @Override
    public void applied(long slot) {
        published();
        metrics.applied(slot);
    }

    @Override
    public void installed(long slot) {
        published();
        metrics.installed(slot);
    }

    @Override
    public void evidence(Consumer<Standing> evidence) {
        standing.report(evidence);
    }

    /** A node is not ready before it has applied the opening of its session, so the verdict knows of following in time. */
    private void published() {
        boolean copying = isCopying.getAsBoolean();
        if (copying != standing.verdict().standsBy()) {
            standing.report(now -> now.copies(copying));
        }
        watches.published();
    }
}
