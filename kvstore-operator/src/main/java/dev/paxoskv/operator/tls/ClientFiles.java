package dev.paxoskv.operator.tls;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec;
import dev.paxoskv.operator.api.v1alpha1.TlsStatus;
import dev.paxoskv.operator.dependent.ClientChecks;
import dev.paxoskv.operator.dependent.MemberOptions;
import dev.paxoskv.operator.plan.TlsStage;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * The files with which members verify clients. The common name of a certificate is its user, so whoever can use a trusted CA
 * can become {@code root}. Therefore only the operator's own CA verifies clients, unless the spec trusts others.
 *
 * @param data the files for the Secret of the members. It keeps its revocation lists if this has none
 * @param problems why Secrets of the user cannot be used
 */
record ClientFiles(Map<String, String> data, List<String> problems) {

    /** Reads the Secrets of the user. */
    interface Source {

        /** Returns the value of a key, and throws if the Secret or the key is missing. */
        String read(String secret, String key) throws UnusableException;
    }

    /**
     * Whether the issuer of the members' certificate verifies clients. The status keeps this decision. A cluster whose
     * operator did not record one trusts the issuer, because its clients may have such certificates.
     *
     * @param template the options of the pods; null if there are neither pods nor a StatefulSet
     */
    static boolean trustsIssuer(TlsSpec spec, @Nullable PaxosKVClusterStatus status, @Nullable MemberOptions template) {
        if (spec.trustIssuerForClients() != null) {
            return spec.trustIssuerForClients();
        }
        if (spec.clientCaSecret() != null) {
            return false;
        }
        TlsStatus before = status == null ? null : status.tls();
        boolean hadTls = before != null && before.mode() != TlsSpec.Mode.Disabled;
        TlsSpec accepted = before == null ? null : before.lastAcceptedSpec();
        if (hadTls && accepted != null && accepted.trustIssuerForClients() != null) {
            return accepted.trustIssuerForClients();
        }
        return template == null
                ? hadTls && status != null && status.clusterId() != null
                : template.tls() != TlsStage.OFF && !template.clients().ownAuthorities();
    }

    /** The checks that a spec requests. */
    static ClientChecks wanted(TlsSpec spec) {
        return new ClientChecks(
                !Boolean.TRUE.equals(spec.trustIssuerForClients()) || spec.clientCaSecret() != null,
                Boolean.TRUE.equals(spec.clientCertAuth()),
                spec.crlSecret() != null);
    }

    /**
     * Creates the files. If a Secret of the user cannot be used, its previous content stays in force, but no trust is
     * added or kept against the spec.
     *
     * @param members the credentials of the members
     * @param operator the current certificate of the operator's CA
     * @param held the current data of the members' Secret
     */
    static ClientFiles of(
            TlsSpec spec,
            Credentials members,
            X509Certificate operator,
            Map<String, String> held,
            Source source,
            Instant now)
            throws UnusableException {
        List<String> problems = new ArrayList<>();
        List<X509Certificate> previous = previous(held, operator.getSubjectX500Principal());
        Set<X509Certificate> own = fromMembers(spec, members, operator);
        Set<X509Certificate> trusted = new LinkedHashSet<>(own);
        if (spec.clientCaSecret() != null) {
            try {
                trusted.addAll(Pem.certificates(source.read(spec.clientCaSecret(), Credentials.AUTHORITIES)));
            } catch (UnusableException e) {
                problems.add("cannot use spec.tls.clientCaSecret: " + e.getMessage());
                List<X509Certificate> issuers = Pem.certificates(members.authorities());
                previous.stream()
                        .filter(authority -> !issuers.contains(authority))
                        .forEach(trusted::add);
            }
        }
        String authorities = Pem.of(trusted);
        Map<String, String> data = new HashMap<>(Map.of(ClientChecks.AUTHORITIES, authorities));
        if (spec.crlSecret() != null) {
            try {
                String lists = source.read(spec.crlSecret(), ClientChecks.REVOCATIONS);
                data.put(ClientChecks.REVOCATIONS, RevocationLists.checked(lists, members, authorities, now));
            } catch (UnusableException e) {
                problems.add("cannot use spec.tls.crlSecret: " + e.getMessage());
                // A new CA waits for the lists, or its revoked certificates could log in.
                trusted.removeIf(authority -> !own.contains(authority) && !previous.contains(authority));
                data.put(ClientChecks.AUTHORITIES, Pem.of(trusted));
            }
        }
        return new ClientFiles(data, problems);
    }

    /** All CAs of the operator have the same subject. So a replaced one verifies clients until its {@link Rollover} ends. */
    private static Set<X509Certificate> fromMembers(TlsSpec spec, Credentials members, X509Certificate operator)
            throws UnusableException {
        Set<X509Certificate> trusted = new LinkedHashSet<>(Pem.certificates(members.authorities()));
        if (!Boolean.TRUE.equals(spec.trustIssuerForClients())) {
            trusted.removeIf(
                    authority -> !authority.getSubjectX500Principal().equals(operator.getSubjectX500Principal()));
        }
        trusted.add(operator);
        return trusted;
    }

    private static List<X509Certificate> previous(Map<String, String> held, X500Principal operator) {
        try {
            return Pem.certificates(held.getOrDefault(ClientChecks.AUTHORITIES, "")).stream()
                    .filter(authority -> !authority.getSubjectX500Principal().equals(operator))
                    .toList();
        } catch (UnusableException missing) {
            return List.of();
        }
    }

    /** The checks with these files. Running members get no revocation lists until there are usable ones. */
    ClientChecks checks(TlsSpec spec, ClientChecks current) {
        ClientChecks wanted = wanted(spec);
        boolean hasLists = data.containsKey(ClientChecks.REVOCATIONS) || current.revocations();
        return new ClientChecks(
                wanted.ownAuthorities(), wanted.requiresCertificate(), wanted.revocations() && hasLists);
    }
}
