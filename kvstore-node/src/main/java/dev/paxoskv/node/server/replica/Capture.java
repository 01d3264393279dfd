package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.statemachine.CapturedState;
import java.util.SortedMap;

/**
 * The applied state at one moment.
 *
 * @param state the state; its owner closes it
 * @param configurations the configuration commands up to its slot that are still needed afterwards, by slot, without the
 *     genesis
 */
record Capture(CapturedState state, SortedMap<Long, Configuration> configurations) {}
