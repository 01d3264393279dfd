/**
 * Tests that the names of the latest release still exist. {@code src/test/resources/released/record} writes the lists
 * of names, and the stored data, of a release.
 */
@NullMarked
package dev.paxoskv.node.released;

import org.jspecify.annotations.NullMarked;
