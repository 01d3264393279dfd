/** What a replica and its peers need from each other. The transport implements it. */
@NullMarked
package dev.paxoskv.node.server.replica.peers;

import org.jspecify.annotations.NullMarked;
