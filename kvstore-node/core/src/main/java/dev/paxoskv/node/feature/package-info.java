/** The feature levels, which consensus, the state machine and the formats share. */
@NullMarked
package dev.paxoskv.node.feature;

import org.jspecify.annotations.NullMarked;
