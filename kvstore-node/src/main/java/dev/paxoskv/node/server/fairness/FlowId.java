package dev.paxoskv.node.server.fairness;

import dev.paxoskv.node.statemachine.command.RequestClass;
import org.jspecify.annotations.Nullable;

/** The owner of a share: a class, else a user, else a connection. The other parts are empty. */
public record FlowId(String requestClass, String user, Object connection) {

    /** Returns the flow of a request. The user is empty if the client has named none. */
    public static FlowId of(@Nullable RequestClass rule, String user, @Nullable Object connection) {
        if (rule != null) {
            return new FlowId(rule.name(), "", "");
        }
        return new FlowId("", user, user.isEmpty() && connection != null ? connection : "");
    }
}
