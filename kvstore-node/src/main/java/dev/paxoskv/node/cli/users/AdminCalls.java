package dev.paxoskv.node.cli.users;

import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.AuthWire;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import java.util.List;

/** Runs one request about users, roles, quotas or classes, prints its result, and returns the exit code. */
record AdminCalls(Console console) {

    static <T> Received<T> read(EndpointOptions endpoints, Call call, Class<T> type) {
        try (RestClient client = endpoints.connect()) {
            return Received.of(client.send(call), type);
        }
    }

    /** Checks a name for the path of a change. A node normalizes paths, so revoking the role ".." would delete the user. */
    static String checked(String name) {
        if (name.isEmpty() || name.equals(".") || name.equals("..")) {
            throw new CommandFailure(ExitCode.ERROR, "invalid name '" + name + "': it must not be empty, '.' or '..'");
        }
        return name;
    }

    int print(List<String> lines) {
        lines.forEach(console::printStored);
        return ExitCode.OK;
    }

    int change(EndpointOptions endpoints, Call change, String done) {
        try (RestClient client = connect(endpoints)) {
            client.send(change);
        }
        return print(List.of(done));
    }

    /** The web page of another server must not count as a change. */
    private static RestClient connect(EndpointOptions endpoints) {
        return endpoints.connect().observed(answer -> {
            if (answer.isSuccess()) {
                var _ = answer.as(AuthWire.Changed.class);
            }
        });
    }
}
