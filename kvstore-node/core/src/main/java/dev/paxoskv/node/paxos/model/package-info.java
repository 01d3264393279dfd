/** The types of the protocol: ballots, members, commands, log entries and durable log records. All are immutable. */
@NullMarked
package dev.paxoskv.node.paxos.model;

import org.jspecify.annotations.NullMarked;
