package dev.paxoskv.node.server.service.auth;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The client that waits for a login or a hash.
 *
 * @param connection equal for the requests of one connection
 * @param awaits receives each wait, and cancels it if the client gives up
 */
public record Applicant(String host, Object connection, Consumer<CompletableFuture<?>> awaits) {
    /** The node itself, which never gives up. */
    public static final Applicant NODE = new Applicant("", "", _ -> {});
}
