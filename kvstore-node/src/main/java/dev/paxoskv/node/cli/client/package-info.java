/** Connects commands to the Java client: the options of the connection, and answers for the output. */
@NullMarked
package dev.paxoskv.node.cli.client;

import org.jspecify.annotations.NullMarked;
