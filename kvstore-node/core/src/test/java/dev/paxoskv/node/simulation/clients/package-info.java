/** The clients and administrators of a simulated cluster. */
@NullMarked
package dev.paxoskv.node.simulation.clients;

import org.jspecify.annotations.NullMarked;
