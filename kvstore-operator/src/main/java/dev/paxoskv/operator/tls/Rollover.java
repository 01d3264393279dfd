package dev.paxoskv.operator.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Replaces the certificate of running members. If another authority issued the new certificate, this takes three steps:
 * trust both authorities, use the new certificate, and trust only the new authority. Between two steps, all members and
 * clients have time to read the changed files. So they always trust each other.
 *
 * @param credentials the current credentials of the members
 * @param since when the trusted authorities last changed; {@link Instant#EPOCH} if the members need not wait
 */
record Rollover(Credentials credentials, Instant since) {

    /** The time that the members need to read changed files. A certificate counts as expired this long before its end. */
    static final Duration READ_DELAY = Duration.ofMinutes(10);

    /**
     * The next step.
     *
     * @param wanted the latest certificate from the configured source
     * @param overlap how long the members and clients have to read a change of the authorities
     * @return this object if there is nothing to do now
     * @throws UnusableException if an expired chain would replace one that clients accept
     */
    Rollover towards(Credentials wanted, Duration overlap, Instant now) throws UnusableException {
        Set<X509Certificate> trusted = new LinkedHashSet<>(Pem.certificates(credentials.authorities()));
        List<X509Certificate> next = Pem.certificates(wanted.authorities());
        boolean expired = now.isAfter(credentials.expiry().minus(READ_DELAY));
        Optional<String> lapse = wanted.lapse(now);
        if (lapse.isPresent() && !expired) {
            throw new UnusableException("clients would reject the new certificate: " + lapse.get());
        }
        if (!trusted.containsAll(next)) {
            trusted.addAll(next);
            return with(expired ? wanted : credentials, Pem.of(trusted), now);
        }
        boolean waits = now.isBefore(since.plus(overlap)) && !expired;
        if (!wanted.certificate().equals(credentials.certificate())) {
            return waits
                    ? this
                    : with(wanted, credentials.authorities(), next.containsAll(trusted) ? Instant.EPOCH : now);
        }
        return waits || next.containsAll(trusted) ? this : new Rollover(wanted, Instant.EPOCH);
    }

    private static Rollover with(Credentials used, String authorities, Instant since) {
        return new Rollover(new Credentials(used.certificate(), used.key(), authorities), since);
    }
}
