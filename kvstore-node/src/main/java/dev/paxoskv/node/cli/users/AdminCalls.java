package dev.paxoskv.node.cli.users;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.AuthWire;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import java.util.List;
import java.util.function.Function;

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

    /** Prints the names that a method of the public API returns. */
    int list(EndpointOptions endpoints, Output output, Function<PaxosKvClient, List<String>> method) {
        Received<List<String>> names = Received.from(endpoints, method);
        output.printNames(console, names.value(), names::json);
        return ExitCode.OK;
    }

    /**
     * Makes a change. Its JSON has the fields of the response after those of the subject.
     *
     * @param done the line for people
     * @param subject names what was changed; its first value is the raw result
     */
    int change(EndpointOptions endpoints, Output output, Call change, String done, ObjectNode subject) {
        try (RestClient client = connect(endpoints)) {
            ObjectNode response =
                    Received.of(client.send(change), AuthWire.Changed.class).json();
            output.printStored(console, done, subject.elements().next().asText(), () -> subject.setAll(response));
        }
        return ExitCode.OK;
    }

    /** Returns the subject of a change. */
    static ObjectNode subject(String field, String name) {
        return OutputJson.object().put(field, name);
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
