/** Runs the archiver of a cluster, and finds out what its archive can restore. */
@NullMarked
package dev.paxoskv.operator.archive;

import org.jspecify.annotations.NullMarked;
