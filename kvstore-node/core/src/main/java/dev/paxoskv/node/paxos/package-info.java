/** The consensus core: a pure function from inputs to effects, without clocks, threads, disks or networks. */
@NullMarked
package dev.paxoskv.node.paxos;

import org.jspecify.annotations.NullMarked;
