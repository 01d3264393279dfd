package dev.paxoskv.node.simulation.mutation;

import dev.paxoskv.node.simulation.mutation.MembershipDefects.Defect;
import java.util.List;

/** Defects that break no safety rule, but make requests fail in a cluster without faults. */
final class PeaceDefects {
    private PeaceDefects() {}

    static List<Defect> all() {
        return List.of(
                new Defect(
                        "a transfer is rejected because it comes too early",
                        "rule 2",
                        List.of(new Patch(
                                "paxos/session/ClientChanges.java",
                                "return reason == Reason.NOT_LEADER || (passes && this instanceof TransferLeadership);",
                                "return reason == Reason.NOT_LEADER;")),
                        17),
                new Defect(
                        "requests to the old leader do not reach the new one",
                        "rule 9",
                        List.of(new Patch(
                                "paxos/session/ClientWrites.java",
                                "boolean newLeader = !leader.equals(lastLeader);",
                                "boolean newLeader = lastLeader.equals(Ballot.ZERO);")),
                        4),
                new Defect(
                        "a leader steps down before a new voter could respond",
                        "election",
                        List.of(
                                new Patch("paxos/Election.java", "Math.max(servedAt, inForceSince)", "servedAt"),
                                // questions that travel with the heartbeats would hide the defect
                                new Patch(
                                        "paxos/Election.java",
                                        "now % tuning.heartbeatTicks() == 0",
                                        "now - askedAt.lastEntry().getValue() >= tuning.heartbeatTicks()"),
                                // the time that a leader allows for lost packets would hide the defect
                                new Patch(
                                        "paxos/Election.java",
                                        "!quorumConnected && now - disconnectedSince >= tuning.electionTicks()",
                                        "!quorumConnected")),
                        20028));
    }
}
