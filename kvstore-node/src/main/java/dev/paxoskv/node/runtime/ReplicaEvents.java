package dev.paxoskv.node.runtime;

import dev.paxoskv.node.paxos.Effect.Role;
import dev.paxoskv.node.paxos.ElectionCause;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.replica.ReplicaListener;
import dev.paxoskv.node.transport.PeerTransport;
import dev.paxoskv.node.transport.formation.FormationRunner;
import dev.paxoskv.node.watch.Watches;

/** Forwards events of a replica to the metrics, configurations to the transport, and new states to the watchers. */
record ReplicaEvents(ReplicaListener metrics, PeerTransport transport, FormationRunner formation, Watches watches)
        implements ReplicaListener {

    @Override
    public void configurationChanged(Configuration lastSettled, Configuration latest) {
        transport.members(lastSettled, latest);
        formation.learned(latest);
        metrics.configurationChanged(lastSettled, latest);
    }

    @Override
    public void leadershipChanged(Role role, Ballot leader) {
        metrics.leadershipChanged(role, leader);
    }

    @Override
    public void election(ElectionCause cause, String reason) {
        metrics.election(cause, reason);
    }

    @Override
    public void ticksDropped(long ticks) {
        metrics.ticksDropped(ticks);
    }

    @Override
    public void applied(long slot) {
        watches.published();
        metrics.applied(slot);
    }

    @Override
    public void installed(long slot) {
        watches.published();
        metrics.installed(slot);
    }

    @Override
    public void diverged(MemberId member, long slot) {
        metrics.diverged(member, slot);
    }

    @Override
    public void overloaded() {
        metrics.overloaded();
    }
}
