package dev.paxoskv.node.platform.proxy;

import dev.paxoskv.client.internal.input.Hosts;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The entries of {@code NO_PROXY}: {@code *}, a name with its subdomains, an IP address, or a network. Unlike in curl, an
 * entry can also begin with {@code *.} or end with a port, because the same variable serves other programs.
 */
final class NoProxy {
    private static final Pattern NETWORK = Pattern.compile("(.+)/(\\d{1,3})");
    private static final Pattern WITH_PORT = Pattern.compile("([^:]+|\\[.+]):(\\d{1,5})");

    private NoProxy() {}

    /** Never asks a name server, so a network matches only a URL with an IP address. */
    static boolean exempts(String entries, URI url) {
        String authority = String.valueOf(url.getAuthority()); // getHost rejects underscores
        String address = authority.substring(authority.lastIndexOf('@') + 1);
        String host = Hosts.of(address);
        String usualPort = "https".equalsIgnoreCase(url.getScheme()) ? "443" : "80";
        String port = address.equals(host) ? usualPort : address.substring(host.length() + 1);
        return Stream.of(entries.split("[,\\s]+", -1)).anyMatch(entry -> matches(entry, host, port));
    }

    private static boolean matches(String entry, String host, String port) {
        Matcher network = NETWORK.matcher(entry);
        if (network.matches()) {
            return isInNetwork(host, network.group(1), Integer.parseInt(network.group(2)));
        }
        Matcher withPort = WITH_PORT.matcher(entry);
        return withPort.matches()
                ? withPort.group(2).equals(port) && names(withPort.group(1), host)
                : names(entry, host);
    }

    private static boolean names(String entry, String host) {
        String domain = entry.replaceFirst("^\\*?\\.", "");
        return entry.equals("*")
                || Hosts.same(host, domain)
                || (!Hosts.isIpAddress(host) && Hosts.isBelow(host, domain));
    }

    private static boolean isInNetwork(String host, String network, int prefixBits) {
        if (!Hosts.isIpAddress(host) || !Hosts.isIpAddress(network)) {
            return false;
        }
        byte[] address = InetAddress.ofLiteral(Hosts.canonical(host)).getAddress();
        byte[] base = InetAddress.ofLiteral(Hosts.canonical(network)).getAddress();
        int hostBits = address.length * Byte.SIZE - prefixBits;
        return address.length == base.length
                && hostBits >= 0
                && new BigInteger(1, address).xor(new BigInteger(1, base)).bitLength() <= hostBits;
    }
}
