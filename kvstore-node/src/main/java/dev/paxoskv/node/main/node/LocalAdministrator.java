package dev.paxoskv.node.main.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.AuthCalls;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.Http;
import dev.paxoskv.client.internal.http.HttpReply;
import dev.paxoskv.client.internal.wire.AuthWire;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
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
        if (send(AuthCalls.STATUS).as(AuthWire.Status.class).enabled()) {
            return;
        }
        send(AuthCalls.addUser("root", null));
        send(AuthCalls.grantRole("root", "root"));
        send(AuthCalls.enable(true));
    }

    /** Sends a request and returns the response. A conflict is a success: an interrupted start has created the user. */
    private Answer send(Call call) {
        try {
            HttpReply reply = http.send(node, call.method(), call.target(), call.body(), call.headers());
            byte[] body = reply.body().readNBytes(LONGEST_REPLY);
            if (reply.status() < 300 || reply.status() == CONFLICT) {
                return new Answer(node, reply.status(), reply.headers(), body);
            }
            throw failure(new String(body, UTF_8));
        } catch (IOException e) {
            throw failure(e.toString());
        }
    }

    private static CommandFailure failure(String reason) {
        return new CommandFailure(ExitCode.ERROR, "cannot create the user root: " + reason + "; run the command again");
    }
}
