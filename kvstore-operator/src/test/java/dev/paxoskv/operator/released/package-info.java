/** Tests that the names of the last release still exist. Their lists are in {@code src/test/resources/released}. */
@NullMarked
package dev.paxoskv.operator.released;

import org.jspecify.annotations.NullMarked;
