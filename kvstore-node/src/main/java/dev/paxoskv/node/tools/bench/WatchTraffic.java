package dev.paxoskv.node.tools.bench;

/**
 * What all watchers together have received. A server that falls behind sends several events in one message, which costs it less.
 *
 * @param messages the responses that had at least one event
 */
public record WatchTraffic(long messages, long events) {
    static final WatchTraffic NONE = new WatchTraffic(0, 0);

    WatchTraffic since(WatchTraffic earlier) {
        return new WatchTraffic(messages - earlier.messages, events - earlier.events);
    }

    /** Requires at least one event. */
    public double messagesPerEvent() {
        return (double) messages / events;
    }
}
