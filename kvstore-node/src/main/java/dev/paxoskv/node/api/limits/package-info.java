/** Limits for what clients can send, for the memory that they can use, and for the log messages that they can cause. */
@NullMarked
package dev.paxoskv.node.api.limits;

import org.jspecify.annotations.NullMarked;
