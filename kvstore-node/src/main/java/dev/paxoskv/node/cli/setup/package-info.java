/** The commands that write the certificates, settings and units of a cluster of servers. */
@NullMarked
package dev.paxoskv.node.cli.setup;

import org.jspecify.annotations.NullMarked;
