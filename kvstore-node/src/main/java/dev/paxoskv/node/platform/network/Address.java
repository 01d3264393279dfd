package dev.paxoskv.node.platform.network;

import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.node.platform.input.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * A host, as it was written, and a port. Spellings of one address are equal.
 *
 * @param host a name or an address; empty if missing
 * @param port from 1 to 65535
 */
public record Address(String host, int port) {
    public static final int LAST_PORT = Hosts.LAST_PORT;

    /**
     * Checks the port.
     *
     * @throws ConfigException if it is out of range
     */
    public Address {
        if (port < 1 || port > LAST_PORT) {
            throw new ConfigException("port " + port + " must be between 1 and " + LAST_PORT);
        }
    }

    /**
     * Parses {@code host:port} or {@code :port}; an IPv6 address needs brackets. Rejects the address of all interfaces as a
     * host, because no client can connect to it.
     *
     * @param typed the address
     * @param what the name of the address, for the message
     * @throws ConfigException if it is invalid
     */
    public static Address parse(String typed, String what) {
        String text = typed.strip();
        String host = Hosts.of(text);
        if (host.equals(text) || !(host.isEmpty() || Hosts.isValid(host))) {
            throw new ConfigException(what + " must be host:port or :port, with a host name or an IP address; got \""
                    + text + "\""
                    + (host.contains(":") ? ". Write an IPv6 address in brackets, as in [fd00::1]:3000" : ""));
        }
        try {
            return new Address(Hosts.isWildcard(host) ? "" : host, Integer.parseInt(text.substring(host.length() + 1)));
        } catch (NumberFormatException noNumber) {
            throw new ConfigException(what + " has an invalid port: \"" + text + "\"");
        } catch (ConfigException outOfRange) {
            throw new ConfigException(what + ": " + outOfRange.getMessage());
        }
    }

    /**
     * Returns the address with the same host and another port.
     *
     * @param offset the difference between the ports; may be negative
     * @param what the name of the result, for the message
     * @throws ConfigException if the port is out of range
     */
    public Address plus(int offset, String what) {
        int derived = port + offset;
        if (derived < 1 || derived > LAST_PORT) {
            throw new ConfigException(what + " would follow from port " + port + " as " + derived
                    + ", which is not a valid port; configure it");
        }
        return new Address(host, derived);
    }

    /** Whether only programs on this machine can connect to it. A missing host can be any. */
    public boolean isLoopback() {
        return Hosts.isLoopback(host);
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof Address other && port == other.port && Hosts.same(host, other.host);
    }

    @Override
    public int hashCode() {
        return 31 * Hosts.canonical(host).hashCode() + port;
    }

    @Override
    public String toString() {
        return Hosts.join(host, port);
    }
}
