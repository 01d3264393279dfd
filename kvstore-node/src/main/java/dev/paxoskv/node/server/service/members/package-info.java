/** Administration of a cluster for all interfaces: validation, and operations that take several steps. */
@NullMarked
package dev.paxoskv.node.server.service.members;

import org.jspecify.annotations.NullMarked;
