package dev.paxoskv.client.internal.input;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads, writes and compares hosts, and addresses of the form {@code HOST:PORT}. A host is a name, or an IP address with or
 * without brackets. Case, one final dot and the notation of an IPv6 address make no difference. Never asks a name server.
 *
 * <p>Resolve a name as it was written, because its final dot turns the search domains off.
 */
public final class Hosts {
    public static final int LAST_PORT = 65_535;

    private static final int LONGEST_HOST = 253;
    private static final Pattern PORT = Pattern.compile("\\d{1,5}");
    private static final Pattern BRACKETED = Pattern.compile("\\[[\\w:.%-]+]");
    private static final Pattern NAME = Pattern.compile("[\\w-]++(?:\\.[\\w-]++)*+\\.?");
    private static final Pattern IPV6 = Pattern.compile("(\\p{XDigit}*:[\\p{XDigit}:.]+)(%.*)?");
    private static final String IPV6_LOOPBACK = "0:0:0:0:0:0:0:1";

    private Hosts() {}

    /** Returns the form that all spellings of a host share, which is also the one for TLS. It has no brackets and no zone. */
    public static String canonical(String host) {
        String address = address(host);
        if (address != null) {
            return address;
        }
        String name = host.toLowerCase(Locale.ROOT);
        if (!name.endsWith(".") || name.endsWith("..")) {
            return name;
        }
        String relative = name.substring(0, name.length() - 1);
        return isIpAddress(relative) ? name : relative; // resolvers look "10.0.0.1." up as a name
    }

    public static boolean same(String one, String other) {
        return canonical(one).equals(canonical(other));
    }

    /** Whether this is a DNS name, possibly with underscores. */
    public static boolean isName(String host) {
        return NAME.matcher(host).matches();
    }

    public static boolean isIpAddress(String host) {
        return address(host) != null;
    }

    public static boolean isLoopback(String host) {
        String address = address(host);
        return address == null ? same(host, "localhost") : address.startsWith("127.") || address.equals(IPV6_LOOPBACK);
    }

    /** Whether this stands for all interfaces, so that a server can listen there, but no client can connect. */
    public static boolean isWildcard(String host) {
        String address = address(host);
        return "0.0.0.0".equals(address) || "0:0:0:0:0:0:0:0".equals(address);
    }

    /** Whether this can stand before a port: a name, an IPv4 address, or an IPv6 address in brackets. */
    public static boolean isValid(String host) {
        return host.length() <= LONGEST_HOST
                && (isName(host) || (BRACKETED.matcher(host).matches() && isIpAddress(host)));
    }

    /** Whether this is {@code HOST:PORT}, with a {@linkplain #isValid valid} host and a port other than 0. */
    public static boolean isHostAndPort(String authority) {
        return isValid(of(authority)) && port(authority) > 0;
    }

    /** Removes the brackets of an IPv6 address. */
    public static String bare(String host) {
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }

    /** Returns {@code HOST:PORT}. An IPv6 address gets brackets, unless it has them. */
    public static String join(String host, int port) {
        return (host.contains(":") ? "[" + bare(host) + "]" : host) + ":" + port;
    }

    /** Returns the address with this host, if it has only a port, as in {@code :3000}. */
    public static String withDefaultHost(String authority, String host) {
        return of(authority).isEmpty() && port(authority) >= 0 ? join(host, port(authority)) : authority;
    }

    /** Whether a name is in a domain, at any depth. The domain itself is not. */
    public static boolean isBelow(String host, String domain) {
        return canonical(host).endsWith("." + canonical(domain));
    }

    /** Returns the host of {@code HOST[:PORT]} as it is written. An IPv6 address needs brackets, and keeps them. */
    public static String of(String authority) {
        int colon = authority.lastIndexOf(':');
        return colon < 0 || authority.endsWith("]") ? authority : authority.substring(0, colon);
    }

    /** Returns the port of {@code HOST[:PORT]}; -1 if it has none, or one that is not a number up to {@link #LAST_PORT}. */
    public static int port(String authority) {
        String text = authority.substring(Math.min(of(authority).length() + 1, authority.length()));
        int port = PORT.matcher(text).matches() ? Integer.parseInt(text) : -1;
        return port <= LAST_PORT ? port : -1;
    }

    /** Whether two texts of the form {@code HOST[:PORT]} have the same host and port. */
    public static boolean sameAddress(String one, String other) {
        return same(of(one), of(other))
                && one.substring(of(one).length())
                        .equals(other.substring(of(other).length()));
    }

    private static @Nullable String address(String host) {
        if (host.indexOf(':') < 0) {
            return ipv4(host);
        }
        Matcher ipv6 = IPV6.matcher(bare(host));
        if (!ipv6.matches()) {
            return null;
        }
        try {
            // with brackets, Java accepts only a literal
            String address = InetAddress.getAllByName("[" + ipv6.group(1) + "]")[0].getHostAddress();
            // Java turns a mapped address into IPv4, but for certificates the two differ
            return address.contains(":") ? address : "::ffff:" + address;
        } catch (UnknownHostException malformed) {
            return null;
        }
    }

    /** Runs for each HTTP request, so it allocates nothing unless a number has leading zeros. */
    private static @Nullable String ipv4(String host) {
        int parts = 0;
        int digits = 0;
        int number = 0;
        boolean padded = false;
        for (int i = 0; i <= host.length(); i++) {
            char c = i < host.length() ? host.charAt(i) : '.';
            if (c >= '0' && c <= '9' && digits < 3) {
                padded |= digits > 0 && number == 0;
                number = 10 * number + (c - '0');
                digits++;
            } else if (c == '.' && digits > 0 && number <= 255) {
                parts++;
                digits = 0;
                number = 0;
            } else {
                return null;
            }
        }
        if (parts != 4) {
            return null;
        }
        return padded ? host.replaceAll("\\b0+(?=\\d)", "") : host;
    }
}
