package dev.paxoskv.node.cli.keys;

import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.node.cli.client.EndpointOptions;
import picocli.CommandLine.Option;

/** The option that lets a command repeat its write in a client session. */
final class ExactlyOnceOption {
    @Option(
            names = "--exactly-once",
            description = "Retry until --timeout, also after a lost response, and apply the write only once. If the"
                    + " outcome is still unknown then, the error says so. Running the command again is a new"
                    + " write.")
    private boolean enabled;

    RestClient connect(EndpointOptions endpoints) {
        RestClient client = endpoints.connect();
        return enabled ? client.retrying(client.timeout()).exactlyOnce() : client;
    }
}
