package dev.paxoskv.node.cli.members;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.Output;

/** The result of a change of the cluster. */
record ChangeReport(Console console, Output output) {

    /** The member has this role in the configuration of this epoch. */
    void member(String id, String name, String role, long epoch) {
        String called = name.isEmpty() ? id : name + " (" + id + ")";
        String verb = role.equals("removed") ? " is removed" : " is a " + role;
        print(
                called + verb + ", epoch " + epoch,
                id,
                OutputJson.object()
                        .put("member_id", id)
                        .put("name", name)
                        .put("role", role)
                        .put("config_epoch", Long.toString(epoch)));
    }

    /** This member is the leader now. */
    void leader(String id, String name) {
        print(
                name + " (" + id + ") is the leader now",
                id,
                OutputJson.object().put("member_id", id).put("name", name).put("role", "leader"));
    }

    private void print(String text, String id, ObjectNode json) {
        output.print(console, text, id, () -> json);
    }
}
