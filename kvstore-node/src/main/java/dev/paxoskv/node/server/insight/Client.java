package dev.paxoskv.node.server.insight;

import dev.paxoskv.client.internal.input.Hosts;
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
        String authority = text.substring(text.indexOf('/') + 1);
        return new Client(user, authority.contains(":") ? Hosts.bare(Hosts.of(authority)) : "", api);
    }
}
