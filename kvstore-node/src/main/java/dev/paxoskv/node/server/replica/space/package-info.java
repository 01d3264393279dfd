/** Detects whether this member and its cluster have space for more data, and handles a member without space. */
@NullMarked
package dev.paxoskv.node.server.replica.space;

import org.jspecify.annotations.NullMarked;
