package dev.paxoskv.client.internal.input;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads and compares hosts: names, and IP addresses with or without brackets. Case, one final dot and the notation of an IPv6
 * address make no difference. Never asks a name server.
 *
 * <p>Resolve a name as it was written, because its final dot turns the search domains off.
 */
public final class Hosts {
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

    /** Whether a name is in a domain, at any depth. The domain itself is not. */
    public static boolean isBelow(String host, String domain) {
        return canonical(host).endsWith("." + canonical(domain));
    }

    /** Returns the host of {@code HOST[:PORT]} as it is written. An IPv6 address needs brackets, and keeps them. */
    public static String of(String authority) {
        int colon = authority.lastIndexOf(':');
        return colon < 0 || authority.endsWith("]") ? authority : authority.substring(0, colon);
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
        boolean bracketed = host.startsWith("[") && host.endsWith("]");
        Matcher ipv6 = IPV6.matcher(bracketed ? host.substring(1, host.length() - 1) : host);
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
