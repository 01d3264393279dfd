/** The naive algorithm, and tests that show how it breaks. */
@NullMarked
package dev.paxoskv.node.scenario.naive;

import org.jspecify.annotations.NullMarked;
