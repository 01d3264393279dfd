package dev.paxoskv.node.cli.users;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.client.Json;
import dev.paxoskv.node.cli.client.RestClient;
import dev.paxoskv.node.cli.client.RestPaths;
import dev.paxoskv.node.cli.console.Console;
import dev.paxoskv.node.cli.console.ExitCode;

/** Users, roles, logins, quotas and classes over REST. Each call has a connection of its own. */
record AuthClient(Console console) {
    static final String AUTH = "/api/v1/auth";

    /** The path of a user. */
    static String user(String name) {
        return AUTH + "/users/" + RestPaths.escape(name);
    }

    /** The path of a role. */
    static String role(String name) {
        return AUTH + "/roles/" + RestPaths.escape(name);
    }

    static JsonNode read(EndpointOptions endpoints, String path) {
        try (RestClient client = endpoints.connect()) {
            return Json.objectOf(client.read(path));
        }
    }

    static JsonNode write(EndpointOptions endpoints, String method, String path, ObjectNode body) {
        try (RestClient client = endpoints.connect()) {
            return Json.objectOf(client.write(method, path, Json.bytes(body), RestClient.JSON));
        }
    }

    /** Prints the names in a field of an answer, and returns the exit code. */
    int printNames(EndpointOptions endpoints, String path, String field) {
        read(endpoints, path).path(field).forEach(name -> console.out().println(name.asText()));
        return ExitCode.OK;
    }

    /** Makes a change, prints {@code done}, and returns the exit code. */
    int change(EndpointOptions endpoints, String method, String path, ObjectNode body, String done) {
        write(endpoints, method, path, body);
        console.out().println(done);
        return ExitCode.OK;
    }

    int change(EndpointOptions endpoints, String method, String path, String done) {
        return change(endpoints, method, path, Json.object(), done);
    }
}
