/** Connects to two stores over etcd's API, and compares them. */
@NullMarked
package dev.paxoskv.node.cli.compare;

import org.jspecify.annotations.NullMarked;
