/** Which host names and web sites may use a node. */
@NullMarked
package dev.paxoskv.node.server.port.sites;

import org.jspecify.annotations.NullMarked;
