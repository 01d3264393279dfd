/** Replays races step by step from text files, on the simulated cluster and with its oracles. */
@NullMarked
package dev.paxoskv.node.scenario;

import org.jspecify.annotations.NullMarked;
