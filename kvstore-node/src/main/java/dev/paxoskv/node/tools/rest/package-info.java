/** What the tools share that call a cluster over REST. Nothing here knows the command line or a terminal. */
@NullMarked
package dev.paxoskv.node.tools.rest;

import org.jspecify.annotations.NullMarked;
