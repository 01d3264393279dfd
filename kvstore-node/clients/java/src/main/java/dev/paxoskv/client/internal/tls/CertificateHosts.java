package dev.paxoskv.client.internal.tls;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The hosts that a certificate is valid for: its subject alternative names, by the rules of RFC 9525. */
public final class CertificateHosts {
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;
    private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");
    private static final Pattern IPV6 = Pattern.compile("(\\p{XDigit}*:[\\p{XDigit}:.]+)(%.*)?");

    private CertificateHosts() {}

    /**
     * Returns whether a certificate is valid for this host.
     *
     * @param host a name or an IP address; an IPv6 address may have brackets
     */
    public static boolean include(X509Certificate certificate, String host) {
        byte @Nullable [] address = address(host);
        return address == null
                ? names(certificate, DNS_NAME).stream().anyMatch(name -> isNameOf(name, host))
                : names(certificate, IP_ADDRESS).stream().anyMatch(ip -> Arrays.equals(address(ip), address));
    }

    /** Returns whether a certificate is valid for any host below this domain, which must be in lower case. */
    public static boolean includeAnyBelow(X509Certificate certificate, String domain) {
        return names(certificate, DNS_NAME).stream()
                .anyMatch(name -> name.toLowerCase(Locale.ROOT).endsWith("." + domain));
    }

    /** Returns null if the host is not an IP address. Never asks a name server. */
    private static byte @Nullable [] address(String host) {
        if (IPV4.matcher(host).matches()) {
            return ipv4(host);
        }
        boolean bracketed = host.startsWith("[") && host.endsWith("]");
        Matcher ipv6 = IPV6.matcher(bracketed ? host.substring(1, host.length() - 1) : host);
        try {
            // with brackets, Java accepts only a literal
            return ipv6.matches() && InetAddress.getByName("[" + ipv6.group(1) + "]") instanceof Inet6Address address
                    ? address.getAddress()
                    : null;
        } catch (UnknownHostException malformed) {
            return null;
        }
    }

    private static byte @Nullable [] ipv4(String host) {
        String[] parts = host.split("\\.", -1);
        byte[] address = new byte[parts.length];
        for (int i = 0; i < parts.length; i++) {
            int part = Integer.parseInt(parts[i]);
            if (part > 255) {
                return null;
            }
            address[i] = (byte) part;
        }
        return address;
    }

    /** A wildcard matches exactly one label. */
    private static boolean isNameOf(String name, String host) {
        String pattern = name.toLowerCase(Locale.ROOT);
        String wanted = host.toLowerCase(Locale.ROOT);
        int dot = wanted.indexOf('.');
        return pattern.equals(wanted) || (dot > 0 && pattern.equals("*" + wanted.substring(dot)));
    }

    private static List<String> names(X509Certificate certificate, int type) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? List.of()
                    : names.stream()
                            .filter(name -> name.get(0).equals(type))
                            .map(name -> String.valueOf(name.get(1)))
                            .toList();
        } catch (CertificateParsingException damaged) {
            return List.of();
        }
    }
}
