/** Which host names and web sites may use a node. */
@NullMarked
package dev.paxoskv.node.port.sites;

import org.jspecify.annotations.NullMarked;
