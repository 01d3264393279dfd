package dev.paxoskv.node.server.insight;

/**
 * A client or a class whose work a node has delayed or rejected. The counts start at its first delay, and the node forgets them
 * a minute after its last one.
 *
 * @param trafficClass empty if no class matches
 * @param user empty for a class, and for a client that has named no user
 * @param address {@code HOST:PORT} of the connection; empty for a class or a user
 * @param work {@code writes}, {@code reads}, {@code lists} or {@code events}
 * @param waiting the requests that wait now
 * @param delayed the requests that had to wait
 * @param waitedMillis the sum of their waits
 * @param rejected the requests that were rejected without an effect
 */
public record FlowLoad(
        String trafficClass,
        String user,
        String address,
        String work,
        long waiting,
        long delayed,
        long waitedMillis,
        long rejected) {}
