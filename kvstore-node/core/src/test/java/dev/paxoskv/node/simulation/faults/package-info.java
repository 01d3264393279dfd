/** The faults of a simulated run. */
@NullMarked
package dev.paxoskv.node.simulation.faults;

import org.jspecify.annotations.NullMarked;
