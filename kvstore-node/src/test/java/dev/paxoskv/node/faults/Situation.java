package dev.paxoskv.node.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** What all nodes say about themselves. */
record Situation(List<Said> nodes) {
    /**
     * What one node says.
     *
     * @param reason why it is out; empty if it is not
     * @param detail its explanation and advice
     * @param members the members that it knows
     */
    record Said(
            Machine machine,
            String cluster,
            String id,
            boolean ready,
            String reason,
            String detail,
            List<Listed> members) {
        static Said by(Machine machine) {
            machine.requireAlive();
            JsonNode status = machine.http().status();
            assertThat(status.path("state").asText())
                    .as("the state of %s", machine)
                    .isNotIn("", "starting");
            boolean ready = status.path("ready").asBoolean();
            return new Said(
                    machine,
                    status.path("cluster_id").asText(),
                    status.path("member_id").asText(),
                    ready,
                    ready ? "" : machine.load().exclusion().orElse(""),
                    status.path("detail").asText(),
                    status.path("members").valueStream().map(Listed::of).toList());
        }

        boolean isAtListedAddress() {
            String own = machine.peer();
            return members.stream().anyMatch(it -> id.equals(it.id) && own.equals(it.peer));
        }

        boolean isOut() {
            return !reason.isEmpty();
        }

        @Override
        public String toString() {
            return machine + ": " + (isOut() ? reason : ready ? "ready" : "not ready");
        }
    }

    record Listed(String id, String name, String peer, boolean votes) {
        static Listed of(JsonNode member) {
            return new Listed(
                    member.path("member_id").asText(),
                    member.path("name").asText(),
                    member.path("peer_address").asText(),
                    member.path("role").asText().equals("voter"));
        }
    }

    /** Asks the nodes. An assertion fails if one has not started yet. */
    static Situation of(List<Machine> machines) {
        return new Situation(machines.stream().map(Said::by).toList());
    }

    List<Said> out() {
        return nodes.stream().filter(Said::isOut).toList();
    }

    List<Said> in() {
        return nodes.stream().filter(node -> !node.isOut()).toList();
    }

    /** The machines of the nodes that are not out. */
    List<Machine> endpoints() {
        return in().stream().map(Said::machine).toList();
    }

    boolean isIn(String id) {
        return in().stream().anyMatch(node -> node.id().equals(id));
    }

    /** Whether enough nodes are left for a quorum of any of them. */
    boolean hasQuorum() {
        return in().stream()
                .map(node -> node.members().stream().filter(Listed::votes).toList())
                .anyMatch(voters ->
                        2 * voters.stream().filter(voter -> isIn(voter.id())).count() > voters.size());
    }

    @Override
    public String toString() {
        return nodes.toString();
    }
}
