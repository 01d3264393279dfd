package dev.paxoskv.node.server.watch;

import java.util.List;

/**
 * Asks for the progress of watchers. A watcher that waits for a future revision counts as lagging.
 *
 * @param watchers watchers of one client, at least one
 * @param id the id for the response
 */
public record ProgressRequest(List<Watcher> watchers, long id) {}
