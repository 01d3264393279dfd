package dev.paxoskv.node.simulation.mutation;

import dev.paxoskv.node.simulation.mutation.MembershipDefects.Defect;
import java.util.List;

/** Defects of client sessions. */
final class RetryDefects {
    private static final String COMMANDS = "statemachine/ClientSessionCommands.java";

    private RetryDefects() {}

    static List<Defect> all() {
        return List.of(
                defect("a client's retry is executed again", COMMANDS, "session.result(id.sequence())", "null"),
                defect(
                        "a late attempt below the mark is executed",
                        COMMANDS,
                        "id.sequence() < session.lowWaterMark()",
                        "false"),
                defect(
                        "a lease with the old id revives a session",
                        "statemachine/LeaseTable.java",
                        "size++;",
                        "size++; if (publishedRevision > 0) { sessions.open(lease.id(), 0); }"),
                defect(
                        "a restart forgets the client sessions",
                        "statemachine/LeaseTableCodec.java",
                        "leases.sessions().encode(sessions)",
                        "sessions"));
    }

    private static Defect defect(String name, String file, String before, String after) {
        return new Defect(name, "client sessions", List.of(new Patch(file, before, after)));
    }
}
