package dev.paxoskv.node.cli.setup;

import static dev.paxoskv.node.cli.setup.Names.usage;

import dev.paxoskv.client.internal.tls.Credentials;
import dev.paxoskv.client.internal.tls.Pem;
import dev.paxoskv.client.internal.tls.TlsException;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.platform.tls.CommonName;
import dev.paxoskv.node.platform.tls.LocalAuthority;
import dev.paxoskv.node.platform.tls.LocalAuthority.Subject;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The CA of a cluster.
 *
 * @param trusted the content of the CA file that nodes and clients get
 * @param days how long new certificates are valid
 */
record Issuer(LocalAuthority authority, String trusted, int days) {
    private static final int KEY_CERT_SIGN = 5;
    private static final String NAME_CONSTRAINTS = "2.5.29.30";
    /** The types of subject alternative names for a DNS name and an IP address. */
    private static final Set<Integer> HOST_TYPES = Set.of(2, 7);

    static Issuer create(String cluster, int days) {
        LocalAuthority authority = new LocalAuthority("PaxosKV " + cluster);
        return new Issuer(authority, LocalAuthority.pem(authority.credentials().certificate()), days);
    }

    /** Uses the first certificate of the file. During a rotation, the other ones are trusted too. */
    static Issuer read(Path certificate, Path key, int days, Console console) {
        try {
            Credentials own = Credentials.read(certificate, key);
            boolean[] usage = own.certificate().getKeyUsage();
            if (own.certificate().getBasicConstraints() < 0 || (usage != null && !usage[KEY_CERT_SIGN])) {
                throw usage("the first certificate in " + certificate + " is not that of a CA");
            }
            if (!LocalAuthority.canSignWith(own.key())) {
                throw usage("cannot sign with the key in " + key + ": expected an RSA, EC or Ed25519 key");
            }
            String trusted = own.chain().stream().map(LocalAuthority::pem).collect(Collectors.joining());
            return new Issuer(new LocalAuthority(own), trusted, daysWithin(own.certificate(), days, console));
        } catch (TlsException unusable) {
            throw usage("cannot use the CA: " + unusable.getMessage());
        }
    }

    private static int daysWithin(X509Certificate authority, int days, Console console) {
        Instant end = authority.getNotAfter().toInstant();
        long left = Duration.between(Instant.now(), end).toDays();
        if (left < 1) {
            throw usage("cannot use the CA: it expires at " + end + ", in less than a day");
        }
        if (left < days) {
            console.err().println("paxoskv: warning: the CA expires at " + end + ", and the certificates before it");
        }
        return (int) Math.min(days, left);
    }

    /** Trusts no CA above this one, because each of them could issue a certificate for root or for a member. */
    Issuer alone() {
        return new Issuer(authority, LocalAuthority.pem(certificate()), days);
    }

    X509Certificate certificate() {
        return authority.credentials().certificate();
    }

    Credentials forUser(String name) {
        return authority.issue(subject(name, List.of()));
    }

    /** A certificate logs in as its common name. The prefix keeps a server from being the user of the same name. */
    Credentials forServer(Server server, List<String> sharedHosts) {
        List<String> hosts = new ArrayList<>(List.of(Names.host(server.peer().host())));
        hosts.addAll(sharedHosts);
        // One name outside the constraints of a CA would make the whole certificate invalid.
        if (certificate().getExtensionValue(NAME_CONSTRAINTS) == null) {
            hosts.addAll(List.of("localhost", "127.0.0.1"));
        }
        return authority.issue(
                subject("server:" + server.name(), hosts.stream().distinct().toList()));
    }

    /** Returns a new certificate with the key, the common name and the hosts of the one in this file. */
    X509Certificate renew(Path file) {
        try {
            X509Certificate old = Pem.certificates(file).getFirst();
            Collection<List<?>> names = old.getSubjectAlternativeNames();
            List<String> hosts = names == null
                    ? List.of()
                    : names.stream()
                            .filter(name -> name.getFirst() instanceof Integer type && HOST_TYPES.contains(type))
                            .map(name -> String.valueOf(name.get(1)))
                            .toList();
            return authority.certify(subject(CommonName.of(old), hosts), old.getPublicKey());
        } catch (TlsException | CertificateParsingException unusable) {
            throw usage("cannot renew " + file + ": " + unusable.getMessage() + "; nothing was changed");
        }
    }

    /** It is valid since yesterday, because the clock of a server may lag. */
    private Subject subject(String commonName, List<String> hosts) {
        return new Subject(commonName, hosts, -1, days + 1);
    }
}
