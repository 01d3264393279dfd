package dev.paxoskv.node.main.node;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.platform.network.Listener;
import dev.paxoskv.node.server.config.Binds;
import java.io.IOException;
import java.util.Optional;

/**
 * Checks the ports of a node before it starts. Without this check, a port that is in use would be found late. The peer
 * port would fail only with a log message, and a client port only after the data directory was opened.
 */
final class PortCheck {
    private static final String OR_ALL = ", --listen or the cluster file";

    private final NetworkWait network;

    PortCheck(NetworkWait network) {
        this.network = network;
    }

    /** Fails if the node cannot listen on one of its ports. */
    void check(Binds binds) {
        binds.peers().forEach(each -> check("peers", each, "listen-peer-urls, --peer-addr" + OR_ALL));
        binds.http().ifPresent(each -> check("HTTP", each, "--http-addr" + OR_ALL));
        binds.clients().forEach(each -> check("gRPC clients", each, "listen-client-urls, --grpc-addr" + OR_ALL));
        binds.httpClients().forEach(each -> check("HTTP clients", each, "listen-client-http-urls"));
        binds.metrics().forEach(each -> check("metrics", each, "listen-metrics-urls"));
    }

    private void check(String whom, Listener address, String option) {
        String failure = "cannot listen for " + whom + " on " + address + ": ";
        Optional<String> missing = network.until(() -> address.missingAddress().map(failure::concat));
        if (missing.isPresent()) {
            throw new CommandFailure(
                    ExitCode.ERROR,
                    missing.get() + ". Choose an address of this machine, or 0.0.0.0 for all of them: " + option);
        }
        try {
            address.requireFree();
        } catch (IOException taken) {
            throw new CommandFailure(
                    ExitCode.ERROR,
                    failure + taken.getMessage() + ". Stop the process that uses the port, or choose another address: "
                            + option);
        }
    }
}
