/** The configuration of a node: flags, a cluster file and settings, validated and combined. */
@NullMarked
package dev.paxoskv.node.server.config;

import org.jspecify.annotations.NullMarked;
