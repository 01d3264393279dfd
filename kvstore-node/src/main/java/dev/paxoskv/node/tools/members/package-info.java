/** Changes the members of a cluster over REST, each change at most once, and plans a switchover between sites. */
@NullMarked
package dev.paxoskv.node.tools.members;

import org.jspecify.annotations.NullMarked;
