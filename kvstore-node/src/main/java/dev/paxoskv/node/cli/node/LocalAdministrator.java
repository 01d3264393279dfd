package dev.paxoskv.node.cli.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.cli.client.Json;
import dev.paxoskv.node.cli.client.RestClient;
import dev.paxoskv.node.cli.console.CommandFailure;
import dev.paxoskv.node.cli.console.ExitCode;
import dev.paxoskv.node.cli.http.Http;
import dev.paxoskv.node.cli.http.HttpReply;
import java.io.IOException;
import java.net.URI;

/**
 * Creates the administrator of a secure local cluster: the user root, who logs in with a certificate.
 *
 * @param http has this certificate
 * @param node the URL of a node that is ready
 */
record LocalAdministrator(Http http, URI node) {
    private static final int LONGEST_REPLY = 64 << 10;
    private static final int CONFLICT = 409;

    /** Creates the user and enables authentication. Does nothing if it is enabled. */
    void create() {
        if (Json.parse(send("GET", "", "")).path("enabled").asBoolean()) {
            return;
        }
        send("POST", "/users", "{\"name\": \"root\"}");
        send("PUT", "/users/root/roles/root", "{}");
        send("POST", "/enable", "{}");
    }

    /** Sends a request and returns the response. A conflict is a success: an interrupted start has created the user. */
    private String send(String method, String path, String body) {
        try {
            HttpReply reply = http.send(node, method, "/api/v1/auth" + path, body.getBytes(UTF_8), RestClient.JSON);
            String text = new String(reply.body().readNBytes(LONGEST_REPLY), UTF_8);
            if (reply.status() < 300 || reply.status() == CONFLICT) {
                return text;
            }
            throw failure(text);
        } catch (IOException e) {
            throw failure(e.toString());
        }
    }

    private static CommandFailure failure(String reason) {
        return new CommandFailure(ExitCode.ERROR, "cannot create the user root: " + reason + "; run the command again");
    }
}
