/** Pure rules for the requests of clients: sessions, forwarding, retries, results and read index requests. */
@NullMarked
package dev.paxoskv.node.paxos.session;

import org.jspecify.annotations.NullMarked;
