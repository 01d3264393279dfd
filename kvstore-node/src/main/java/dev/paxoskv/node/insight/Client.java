package dev.paxoskv.node.insight;

import org.jspecify.annotations.Nullable;

/**
 * Who sends requests. The connections of a host count together.
 *
 * @param user empty if it has named none
 * @param api the interface; empty if unknown
 */
public record Client(String user, String address, String api) {

    /** Takes the host from an address whose text is {@code HOST:PORT}. */
    public static Client of(String user, @Nullable Object address, String api) {
        String text = address == null ? "" : address.toString();
        int start = text.indexOf('/') + 1;
        String host = text.substring(start, Math.max(start, text.lastIndexOf(':')));
        return new Client(user, host.startsWith("[") ? host.substring(1, host.length() - 1) : host, api);
    }
}
