package dev.paxoskv.node.paxos.formation;

import dev.paxoskv.node.paxos.model.Genesis;

/** The result of a request to make a node the first member of a new cluster. */
public sealed interface BootstrapOutcome {

    /**
     * The genesis to store; the cluster exists once it is durable.
     *
     * @param genesis the genesis
     */
    record Store(Genesis genesis) implements BootstrapOutcome {}

    /**
     * The same request was completed earlier.
     *
     * @param genesis the genesis
     */
    record Done(Genesis genesis) implements BootstrapOutcome {}

    /**
     * The request was rejected.
     *
     * @param text the reason, and what to do about it
     */
    record Rejected(String text) implements BootstrapOutcome {}
}
