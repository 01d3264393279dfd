/** Tests of the load generator. */
@NullMarked
package dev.paxoskv.node.tools.bench;

import org.jspecify.annotations.NullMarked;
