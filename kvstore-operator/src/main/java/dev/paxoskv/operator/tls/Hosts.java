package dev.paxoskv.operator.tls;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.FollowSpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec;
import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/** The host names and IP addresses in the certificate of a cluster's members. */
final class Hosts {

    private Hosts() {}

    /**
     * All members have the same certificate, because pods of a StatefulSet cannot mount different Secrets.
     *
     * @param shortNames whether to include the hosts outside of the domains of Kubernetes, which some issuers reject
     */
    static List<String> of(PaxosKVCluster cluster, TlsSpec tls, boolean shortNames) throws UnusableException {
        String name = cluster.getMetadata().getName();
        String namespace = cluster.getMetadata().getNamespace();
        String service = name + "." + namespace;
        String domain = Objects.requireNonNullElse(tls.clusterDomain(), "cluster.local");
        List<String> hosts = new ArrayList<>(List.of(
                "*." + Names.domain(name, namespace),
                "*." + Names.domain(name, namespace) + "." + domain,
                name,
                service,
                service + ".svc",
                service + ".svc." + domain,
                "localhost",
                "127.0.0.1"));
        if (!shortNames) {
            hosts.removeAll(List.of(name, service, "localhost", "127.0.0.1"));
        }
        for (String taken : FollowSpec.of(cluster).map(FollowSpec::services).orElse(List.of())) {
            String qualified = taken + "." + namespace;
            hosts.addAll(List.of(qualified + ".svc", qualified + ".svc." + domain));
            if (shortNames) {
                hosts.addAll(List.of(taken, qualified));
            }
        }
        if (tls.hosts() != null) {
            for (String host : tls.hosts()) {
                hosts.add(normalized(host));
            }
        }
        return hosts.stream().distinct().toList();
    }

    /** The host names of the desired members, and of those that have not left yet. */
    static List<String> ofMembers(PaxosKVCluster cluster) {
        PaxosKVClusterStatus status = cluster.getStatus();
        int desired = Objects.requireNonNullElse(cluster.getSpec().replicas(), 1);
        int current = status == null ? 0 : Objects.requireNonNullElse(status.replicas(), 0);
        return IntStream.range(0, Math.max(desired, current))
                .mapToObj(ordinal -> Names.host(
                        cluster.getMetadata().getName(),
                        ordinal,
                        cluster.getMetadata().getNamespace()))
                .toList();
    }

    /** Whether a host is an IP address, and not a name. */
    static boolean isAddress(String host) {
        return host.contains(":") || host.matches("[0-9.]+");
    }

    /** Converts an IP address to the form in which Java reads it from certificates. IPv6 addresses have several forms. */
    private static String normalized(String host) throws UnusableException {
        if (!isAddress(host)) {
            return host;
        }
        try {
            return InetAddress.ofLiteral(host).getHostAddress();
        } catch (IllegalArgumentException invalid) {
            throw new UnusableException("invalid address \"" + host
                    + "\" in spec.tls.hosts: expected a host name or an IP address, without a port");
        }
    }

    /** Whether a certificate is for exactly these hosts. */
    static boolean are(List<String> hosts, X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            Set<String> found = new HashSet<>();
            if (names != null) {
                names.forEach(name -> found.add(String.valueOf(name.get(1))));
            }
            return found.equals(new HashSet<>(hosts));
        } catch (CertificateParsingException damaged) {
            return false;
        }
    }
}
