/** Counts what the clients of a node do, and merges the reports of all members. Nothing here is replicated or on disk. Members send each other {@code MemberStatus} and {@code Usage} as JSON: add components to them, and never rename one. */
@NullMarked
package dev.paxoskv.node.server.insight;

import org.jspecify.annotations.NullMarked;
