/** Checks of what must hold in each simulated run. */
@NullMarked
package dev.paxoskv.node.simulation.oracles;

import org.jspecify.annotations.NullMarked;
