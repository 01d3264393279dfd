/** The answers to health probes, which both ports serve. */
@NullMarked
package dev.paxoskv.node.server.api.probes;

import org.jspecify.annotations.NullMarked;
