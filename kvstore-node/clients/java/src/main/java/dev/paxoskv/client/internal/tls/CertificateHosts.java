package dev.paxoskv.client.internal.tls;

import dev.paxoskv.client.internal.input.Hosts;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;

/** The hosts that a certificate is valid for: its subject alternative names, by the rules of RFC 9525. */
public final class CertificateHosts {
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    private CertificateHosts() {}

    /**
     * Returns whether a certificate is valid for this host.
     *
     * @param host a name or an IP address; an IPv6 address may have brackets
     */
    public static boolean include(X509Certificate certificate, String host) {
        return Hosts.isIpAddress(host)
                ? names(certificate, IP_ADDRESS).stream().anyMatch(ip -> Hosts.same(ip, host))
                : names(certificate, DNS_NAME).stream().anyMatch(name -> isNameOf(name, host));
    }

    /** Returns whether a certificate is valid for any host below this domain. */
    public static boolean includeAnyBelow(X509Certificate certificate, String domain) {
        return names(certificate, DNS_NAME).stream().anyMatch(name -> Hosts.isBelow(name, domain));
    }

    /** A wildcard matches exactly one label. */
    private static boolean isNameOf(String name, String host) {
        String pattern = Hosts.canonical(name);
        String wanted = Hosts.canonical(host);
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
