package dev.paxoskv.operator.job;

import io.fabric8.kubernetes.api.model.EnvVar;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The credentials and variables with which a job accesses other systems.
 *
 * @param login the Secret with the CA certificates of the cluster and a certificate, usually of its user root; null without TLS
 * @param environment the environment variables of the command
 * @param secret a Secret whose keys become variables; null for none
 * @param serviceAccount the service account of the pod; null for the default one of the namespace
 * @param bucketCa a Secret whose key ca.crt verifies the service of the bucket; null to trust the public CAs
 * @param encryption a Secret with the key file for snapshots and archives; null for no encryption
 */
public record Access(
        @Nullable String login,
        List<EnvVar> environment,
        @Nullable String secret,
        @Nullable String serviceAccount,
        @Nullable String bucketCa,
        @Nullable String encryption) {

    /** No access. */
    public static final Access NONE = new Access(null, List.of(), null, null, null, null);

    /** The directory in the container with the files of {@link #login}. */
    public static final String LOGIN_PATH = "/etc/paxoskv/tls";

    /** The options with which a command uses the files of {@link #login}. */
    public static final List<String> LOGIN_OPTIONS = List.of(
            "--cacert", LOGIN_PATH + "/ca.crt", "--cert", LOGIN_PATH + "/tls.crt", "--key", LOGIN_PATH + "/tls.key");

    public Access {
        environment = List.copyOf(environment);
    }

    /** Adds a variable to the environment of the job. */
    public Access withVariable(String name, String value) {
        List<EnvVar> more = new ArrayList<>(environment);
        more.add(new EnvVar(name, value, null));
        return new Access(login, more, secret, serviceAccount, bucketCa, encryption);
    }

    /** For a command that needs no key, and must not wait for a Secret that is gone. */
    public Access withoutEncryption() {
        return new Access(login, environment, secret, serviceAccount, bucketCa, null);
    }

    /** Adds a Secret with which the job logs in to the members. */
    public Access withLogin(String tlsSecret) {
        return new Access(tlsSecret, environment, secret, serviceAccount, bucketCa, encryption);
    }
}
