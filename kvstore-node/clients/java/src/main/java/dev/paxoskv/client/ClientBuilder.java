package dev.paxoskv.client;

import dev.paxoskv.client.internal.http.Endpoints;
import dev.paxoskv.client.internal.http.Http;
import dev.paxoskv.client.internal.http.Login;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.http.SuppliedToken;
import dev.paxoskv.client.internal.http.Terms;
import dev.paxoskv.client.internal.http.UserPassword;
import dev.paxoskv.client.internal.wire.Layout;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** The settings of a {@link PaxosKvClient}. Used by one thread. */
public final class ClientBuilder {
    private static final Duration LONGEST = Duration.ofDays(1);

    private final String endpoints;
    private Duration timeout = Duration.ofSeconds(15);
    private Duration retryTime = Duration.ofSeconds(15);
    private @Nullable Duration callTimeout;
    private boolean exactlyOnce;
    private Supplier<Login> login = () -> Login.NONE;
    private @Nullable Path authorities;
    private @Nullable Path certificate;
    private @Nullable Path key;
    private @Nullable SSLContext context;
    private @Nullable String errorWithoutTls;

    ClientBuilder(String endpoints) {
        this.endpoints = endpoints;
    }

    /**
     * Begins with the variables that also configure the command line, such as {@code PAXOSKV_ENDPOINTS}, {@code PAXOSKV_CACERT}
     * and {@code PAXOSKV_USER}. The other methods override them. It reads no contexts.
     *
     * <p>The login is the first of {@code PAXOSKV_TOKEN}, {@code PAXOSKV_USER} and {@code PAXOSKV_TOKEN_FILE} that is
     * set. {@code PAXOSKV_TIMEOUT} sets both {@code timeout} and {@code retryFor}. Files must be in UTF-8.
     *
     * @throws IllegalArgumentException if a variable is invalid, or if an empty or misspelled one may have been meant to select
     *     another cluster
     */
    public static ClientBuilder fromEnvironment() {
        return fromEnvironment(System.getenv());
    }

    /** The same with other variables than those of the process. */
    public static ClientBuilder fromEnvironment(Map<String, String> variables) {
        return new EnvironmentSettings(variables).builder();
    }

    /** Makes {@link #build} fail with this message unless it has TLS settings. */
    void requireTls(String error) {
        errorWithoutTls = error;
    }

    /** Sets the time for the response of one endpoint, or for each 16 KiB of a larger one: 15 seconds by default. */
    public ClientBuilder timeout(Duration timeout) {
        Arguments.require(
                timeout.compareTo(LONGEST) <= 0 && timeout.toMillis() > 0,
                "the timeout must be from 1 ms to 1 day (got " + timeout + ")");
        this.timeout = timeout;
        return this;
    }

    /**
     * Ends each request after this time, with all its retries. By default, it ends after the longer one of {@link #timeout}
     * and {@link #retryFor}, unless it is a large transfer that makes progress.
     */
    public ClientBuilder callTimeout(Duration time) {
        Arguments.require(
                time.compareTo(LONGEST) <= 0 && time.toMillis() > 0,
                "the timeout of a call must be from 1 ms to 1 day (got " + time + ")");
        callTimeout = time;
        return this;
    }

    /** Sets the time after which a request asks no endpoint a second time: 15 seconds by default. */
    public ClientBuilder retryFor(Duration time) {
        Arguments.require(
                time.compareTo(LONGEST) <= 0 && !time.isNegative(),
                "the time for retries must be from 0 to 1 day (got " + time + ")");
        retryTime = time;
        return this;
    }

    /**
     * Retries each put, delete and transaction until it has a result. It takes effect once, and returns the result of that
     * execution. Its outcome is unknown only if the call ends first, or a retry is rejected, as after the end of the client's
     * session. The first write opens that session, which has a lease.
     */
    public ClientBuilder exactlyOnce() {
        exactlyOnce = true;
        return this;
    }

    /** Logs in with a password. */
    public ClientBuilder password(String user, String password) {
        UserPassword credentials = new UserPassword(Arguments.name(user), Objects.requireNonNull(password));
        login = credentials::login;
        return this;
    }

    /**
     * Logs in with a bearer token. The supplier is called for each request, in any thread, so that the token can change. While
     * it throws or returns a blank text, its last token is used.
     */
    public ClientBuilder token(Supplier<String> current) {
        Login shared = new SuppliedToken(current);
        login = () -> shared;
        return this;
    }

    /** Verifies the nodes with the CA certificates in this PEM file, instead of those of the Java runtime. */
    public ClientBuilder caCertificates(Path file) {
        authorities = Objects.requireNonNull(file);
        return this;
    }

    /** Presents the certificate and the private key in these PEM files. New connections use the files' current content. */
    public ClientBuilder clientCertificate(Path certificate, Path key) {
        this.certificate = Objects.requireNonNull(certificate);
        this.key = Objects.requireNonNull(key);
        return this;
    }

    /** Uses this context for TLS, instead of PEM files. */
    public ClientBuilder sslContext(SSLContext context) {
        this.context = Objects.requireNonNull(context);
        return this;
    }

    /**
     * Creates the client. It connects with its first request.
     *
     * @throws IllegalArgumentException if an endpoint or a PEM file is invalid, or the settings contradict each other
     */
    public PaxosKvClient build() {
        Layout.requireAnnotations();
        boolean hasFiles = authorities != null || certificate != null;
        boolean hasTls = hasFiles || context != null;
        Arguments.require(!hasFiles || context == null, "give either an SSLContext or PEM files");
        if (!hasTls && errorWithoutTls != null) {
            throw new IllegalArgumentException(errorWithoutTls);
        }
        List<URI> nodes = Endpoints.parseAll(endpoints, () -> hasTls, Terms.LIBRARY);
        Arguments.require(
                !hasTls || nodes.stream().allMatch(Endpoints::isSecure),
                "an endpoint with http:// would ignore the TLS settings; write https://");
        Supplier<SSLSocketFactory> tls = nodes.stream().anyMatch(Endpoints::isSecure) ? tls(hasFiles) : null;
        RestClient rest = new RestClient(connections(tls, login, timeout), nodes, Terms.LIBRARY).retrying(retryTime);
        RestClient limited = callTimeout == null ? rest : rest.within(callTimeout);
        return new PaxosKvClient(exactlyOnce ? limited.exactlyOnce() : limited);
    }

    private Supplier<SSLSocketFactory> tls(boolean hasFiles) {
        if (hasFiles) {
            return new TlsFiles(authorities, certificate, key)::current;
        }
        SSLSocketFactory fixed =
                context != null ? context.getSocketFactory() : (SSLSocketFactory) SSLSocketFactory.getDefault();
        return () -> fixed;
    }

    private static Supplier<Http> connections(
            @Nullable Supplier<SSLSocketFactory> tls, Supplier<Login> login, Duration timeout) {
        return () -> {
            Http http = new Http(tls == null ? null : tls.get(), timeout);
            http.setTlsRenewal(previous -> tls == null ? previous : tls.get());
            http.setLogin(login.get());
            http.connectDirectly();
            return http;
        };
    }
}
