/** The commands that show who loads a cluster, what fills it, and what is wrong with it. */
@NullMarked
package dev.paxoskv.node.cli.insight;

import org.jspecify.annotations.NullMarked;
