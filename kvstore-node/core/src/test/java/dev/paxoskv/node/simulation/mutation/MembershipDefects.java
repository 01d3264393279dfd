package dev.paxoskv.node.simulation.mutation;

import java.util.ArrayList;
import java.util.List;

/** Defects of membership changes, snapshots and damage handling. Each one changes the source of the core. */
@SuppressWarnings("StringConcatToTextBlock") // the texts contain parts of lines, so their indentation counts
public final class MembershipDefects {
    private static final String CONFIGURATIONS = "paxos/model/Configurations.java";
    private static final String LEADER = "paxos/Leader.java";
    private static final String ADMINISTRATION = "paxos/Administration.java";
    private static final String PHASE_ONE = "paxos/PhaseOne.java";
    private static final String ACCEPTOR = "paxos/Acceptor.java";
    private static final String LEARNER = "paxos/Learner.java";

    private MembershipDefects() {}

    /**
     * A defect in the source.
     *
     * @param name a short description
     * @param rule the rule that it breaks
     * @param patches the changes
     * @param firstSeed the first seed to try, near one that finds it
     */
    record Defect(String name, String rule, List<Patch> patches, long firstSeed) {

        Defect(String name, String rule, List<Patch> patches) {
            this(name, rule, patches, 1);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    /** A configuration takes effect at the slot after its own, as soon as a member learns that it is chosen. */
    private static List<Patch> withoutAlphaWindow() {
        return List.of(
                new Patch(
                        CONFIGURATIONS,
                        "Map.Entry<Long, Configuration> last = bySlot.floorEntry(Math.max(0, slot - alpha));",
                        "Map.Entry<Long, Configuration> last = bySlot.lowerEntry(Math.max(1, slot));"),
                new Patch(
                        CONFIGURATIONS,
                        "Long first = bySlot.floorKey(Math.max(0, slot - alpha));",
                        "Long first = bySlot.lowerKey(Math.max(1, slot));"),
                new Patch(
                        CONFIGURATIONS,
                        "long first = bySlot.floorKey(Math.max(0, slot - alpha));",
                        "long first = bySlot.lowerKey(Math.max(1, slot));"),
                new Patch(
                        CONFIGURATIONS,
                        "Map.Entry<Long, Configuration> governing = bySlot.floorEntry(Math.max(0, slot - alpha));",
                        "Map.Entry<Long, Configuration> governing = bySlot.lowerEntry(Math.max(1, slot));"));
    }

    /** A configuration takes effect at once, but a leader proposes nothing after its own change until that is chosen. */
    public static List<Patch> stopSign() {
        List<Patch> patches = new ArrayList<>(withoutAlphaWindow());
        patches.add(new Patch(
                LEADER,
                "&& !administration.isTransferring()\n",
                "&& !administration.isTransferring() && !administration.isChanging()\n"));
        patches.add(new Patch(
                ADMINISTRATION,
                "    boolean isTransferring() {\n",
                "    boolean isChanging() {\n"
                        + "        return change != null && change.slot > learner.chosenUpTo();\n    }\n\n"
                        + "    boolean isTransferring() {\n"));
        return patches;
    }

    /** A removal also removes all members with lower IDs and promotes all other learners: many voters change at once. */
    public static Patch manyAtOnce() {
        return new Patch(
                "paxos/model/Configuration.java",
                "next.removeIf(member -> member.id().equals(id));",
                "next.removeIf(member -> member.id().compareTo(id) <= 0);"
                        + "next.replaceAll(member -> member.as(Member.Role.VOTER));");
    }

    /** A second configuration with the same epoch also takes effect. */
    public static List<Patch> bothOfOneEpoch() {
        return List.of(new Patch(
                CONFIGURATIONS,
                "if (configuration.epoch() <= latest().epoch()) {",
                "if (configuration.epoch() < latest().epoch()) {"));
    }

    /** A candidate treats the truncated slots of another member's log as never accepted. */
    public static List<Patch> truncatedIsEmpty() {
        return List.of(
                new Patch(
                        "paxos/Candidate.java",
                        "return phaseOne.chosenUpTo() > learner.chosenUpTo();",
                        "return phaseOne.chosenUpTo() > learner.chosenUpTo()"
                                + " && phaseOne.truncatedUpTo() <= learner.chosenUpTo();"),
                new Patch(LEADER, "&& nextSlot > phaseOne.chosenUpTo()\n", "\n"));
    }

    /** During a leadership transfer, the old leader starts Phase 1 with a higher ballot than its successor. */
    public static List<Patch> preemptsItsSuccessor() {
        return List.of(new Patch("paxos/PaxosNode.java", "&& !proposer.isTransferring()", ""));
    }

    /** A damaged record of a slot counts as an empty slot. */
    public static List<Patch> faultyIsEmpty() {
        return List.of(new Patch(PHASE_ONE, "if (received.faulty.isEmpty()) {", "if (received.chosenUpTo >= 0) {"));
    }

    /** Defects that let two directories act as one member. */
    static List<Defect> ofClaims() {
        return List.of(
                new Defect(
                        "a second claim replaces the first",
                        "rule 11",
                        List.of(new Patch(
                                "paxos/MembershipRules.java", "if (reserved.isStarted()) {", "if (false) {"))),
                new Defect(
                        "a directory takes the member with its name",
                        "rule 11",
                        List.of(
                                new Patch(
                                        "paxos/formation/Joining.java",
                                        "latest.ofDirectory(self)",
                                        "latest.named(plan.name())"),
                                new Patch(
                                        "paxos/formation/Formation.java",
                                        ".ofDirectory(self)",
                                        ".named(plan.name())"))));
    }

    static List<Defect> all() {
        return List.of(
                new Defect("new configuration without the alpha window", "rule 10", withoutAlphaWindow(), 10),
                new Defect("a stop sign instead of the alpha window", "rule 10", stopSign(), 10),
                new Defect(
                        "no Phase 1 in the new configuration",
                        "rule 10",
                        List.of(new Patch(
                                LEADER,
                                "&& phaseOne.hasMajority(configurations.governing(nextSlot), nextSlot);",
                                "&& phaseOne.hasMajority(configurations.governing(phaseOne.from()), nextSlot);")),
                        47),
                new Defect(
                        "votes of non-voters counted",
                        "rule 10",
                        List.of(new Patch(
                                "paxos/Replicator.java",
                                "if (!governing.isMajority(proposal.votes)) {",
                                "if (proposal.votes.size() <= governing.voters().size() / 2) {")),
                        6),
                new Defect(
                        "next change before the previous one is settled",
                        "rule 10",
                        List.of(new Patch(
                                ADMINISTRATION,
                                "&& progress.settledEpoch() == configurations.latest().epoch();",
                                "&& configurations.latest().epoch() > 0;")),
                        23),
                new Defect(
                        "members retire before the new voters have all entries",
                        "rule 10",
                        List.of(new Patch(
                                CONFIGURATIONS,
                                "if (governing.getKey() == 0 || governing.getValue().epoch() <= epoch) {",
                                "if (governing.getKey() >= 0) {")),
                        10),
                new Defect(
                        "reads confirmed by the wrong configuration",
                        "rule 8 (iii)",
                        List.of(new Patch(
                                "paxos/ReadIndexQueue.java",
                                "return configurations.governing(index + 1);",
                                "return configurations.known().firstEntry().getValue();")),
                        17),
                new Defect("damaged slot counts as empty", "rule 12", faultyIsEmpty(), 21),
                new Defect(
                        "snapshot installation lowers the promise",
                        "rule 7",
                        List.of(
                                new Patch(
                                        ACCEPTOR,
                                        "    private List<LogRecord> raisePromise(",
                                        "    void installed() {\n        promised = Ballot.ZERO;\n    }\n\n"
                                                + "    private List<LogRecord> raisePromise("),
                                new Patch(
                                        LEARNER,
                                        "outbox.installed(slot);",
                                        "outbox.installed(slot);\n            acceptor.installed();")),
                        1655),
                new Defect(
                        "snapshot installation drops accepted entries",
                        "rule 7",
                        List.of(
                                new Patch(
                                        ACCEPTOR,
                                        "    private List<LogRecord> raisePromise(",
                                        "    void installed() {\n"
                                                + "        accepted.clear();\n"
                                                + "        acceptedBytes = 0;\n"
                                                + "    }\n\n"
                                                + "    private List<LogRecord> raisePromise("),
                                new Patch(
                                        LEARNER,
                                        "outbox.installed(slot);",
                                        "outbox.installed(slot);\n            acceptor.installed();")),
                        382),
                new Defect(
                        "configurations missing in a snapshot",
                        "rule 10",
                        List.of(new Patch(LEARNER, "configurations.replace(snapshot);", "")),
                        245),
                new Defect(
                        "sessions missing in a snapshot",
                        "rule 9",
                        List.of(new Patch(
                                "statemachine/session/SessionCodec.java",
                                "into.restore(readSession(in));",
                                "readSession(in);")),
                        3),
                new Defect(
                        "leadership transfer without Phase 1",
                        "rules 1 and 2",
                        List.of(
                                new Patch(
                                        "paxos/PaxosNode.java",
                                        "            election.follow(offered);\n"
                                                + "            proposer.start(election.nextBallot(acceptor.promised()),"
                                                + " now);\n",
                                        "            election.follow(offered);\n"
                                                + "            proposer.start(election.nextBallot(acceptor.promised()),"
                                                + " now);\n"
                                                + "            proposer.skipPhaseOne();\n"),
                                new Patch(
                                        "paxos/Proposer.java",
                                        "    private void completePhaseOne(",
                                        "    void skipPhaseOne() {\n"
                                                + "        leader = new Leader(tuning, outbox, acceptor, learner,"
                                                + " configurations, commands, candidate.phaseOne(), reads, 0);\n"
                                                + "        leader.unasked = true;\n"
                                                + "        leader.proposeMore(0);\n"
                                                + "    }\n\n"
                                                + "    private void completePhaseOne("),
                                new Patch(
                                        LEADER,
                                        "    private long nextSlot;\n",
                                        "    private long nextSlot;\n    boolean unasked;\n"),
                                new Patch(
                                        LEADER,
                                        "&& phaseOne.hasMajority(configurations.governing(nextSlot), nextSlot);",
                                        "&& (unasked || phaseOne.hasMajority(configurations.governing(nextSlot),"
                                                + " nextSlot));"))),
                new Defect(
                        "chosen slots count as durable before they are written",
                        "rule 10",
                        List.of(new Patch(
                                "paxos/Outbox.java",
                                "    long durableUpTo() {\n        return durableUpTo;",
                                "    long durableUpTo() {\n        return chosenUpTo;"))));
    }
}
