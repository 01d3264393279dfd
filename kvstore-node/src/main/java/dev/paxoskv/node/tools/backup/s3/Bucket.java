package dev.paxoskv.node.tools.backup.s3;

import dev.paxoskv.node.platform.tls.ClientTls;
import dev.paxoskv.node.tools.backup.archive.LocationException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import javax.xml.stream.XMLStreamException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/**
 * A connection to S3, or to a service with the same interface. It is configured like other programs for S3. It uses the
 * variables {@code AWS_ACCESS_KEY_ID}, {@code AWS_REGION}, {@code AWS_ENDPOINT_URL_S3} and so on, the files in
 * {@code ~/.aws}, or the identity of the workload.
 */
public final class Bucket implements AutoCloseable {
    private static final int NOT_FOUND = 404;
    private static final Set<Integer> TRANSIENT = Set.of(408, 429, 500, 502, 503, 504);

    /** Amazon answers an expired token with 400. */
    private static final Set<Integer> UNAUTHORIZED = Set.of(400, 401, 403);

    private final String name;
    private final BucketOptions options;
    private final Attempts attempts;
    private final Map<String, String> environment;
    private final BucketCredentials credentials = new BucketCredentials();
    private volatile S3Client client;
    private volatile boolean hasWorked;

    Bucket(String name, BucketOptions options, Attempts attempts) {
        this(name, options, attempts, System.getenv());
    }

    /** The variables choose the proxy. */
    Bucket(String name, BucketOptions options, Attempts attempts, Map<String, String> environment) {
        this.environment = environment;
        this.name = name;
        this.options = options;
        this.attempts = attempts;
        client = client(options, options.style() != BucketOptions.Style.VIRTUAL, credentials, environment);
    }

    /** One request. It may run several times, each in another thread. */
    interface Request<T> {
        T of(S3Client client) throws IOException;
    }

    public static Bucket open(String name) {
        BucketOptions options = BucketOptions.current();
        LoginClients.configure(options);
        return new Bucket(name, options, Attempts.USUAL);
    }

    /** Whether a failure is the answer of S3 to wrong or expired credentials. */
    public static boolean rejectsCredentials(@Nullable Throwable failure) {
        return failure instanceof AwsServiceException s3
                && (s3.statusCode() == 401 || s3.statusCode() == 403 || hasCode(s3, "ExpiredToken"));
    }

    private static boolean hasCode(AwsServiceException answer, String code) {
        return answer.awsErrorDetails() != null
                && code.equals(answer.awsErrorDetails().errorCode());
    }

    /** Opens another connection with the same settings. */
    Bucket another() {
        return new Bucket(name, options, attempts, environment);
    }

    private static S3Client client(
            BucketOptions options, boolean pathStyle, BucketCredentials credentials, Map<String, String> environment) {
        ProfileFile profiles = ProfileFiles.read();
        S3ClientBuilder builder = S3Client.builder()
                .httpClient(new BucketHttp(options.authorities(), environment))
                .overrideConfiguration(settings -> settings.defaultProfileFile(profiles)
                        .addExecutionInterceptor(new CutHeaders())
                        .addExecutionInterceptor(new DeniedOperation()))
                .credentialsProvider(credentials)
                .forcePathStyle(pathStyle)
                // Some services do not support signatures of parts and the newer checksums. Uploads have Content-MD5.
                .serviceConfiguration(service -> service.chunkedEncodingEnabled(false))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED);
        if (options.endpoint() != null) {
            builder.endpointOverride(options.endpoint());
        }
        try {
            builder.region(Objects.requireNonNullElseGet(options.region(), () -> defaultRegion(profiles)));
            return ProfileFiles.whileHidden(builder::build);
        } catch (SdkException e) {
            throw LocationException.ofSetting("cannot use S3: " + e.getMessage());
        }
    }

    private static Region defaultRegion(ProfileFile profiles) {
        return ProfileFiles.whileVisible(DefaultAwsRegionProviderChain.builder()
                .profileFile(() -> profiles)
                .build()::getRegion);
    }

    /** Trusts the CAs of a file in addition to those of the Java runtime. */
    static TrustManager[] trust(Path authorities) {
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init((KeyStore) null);
            KeyStore all = KeyStore.getInstance(KeyStore.getDefaultType());
            all.load(null, null);
            for (X509TrustManager source : List.<X509TrustManager>of(
                    (X509TrustManager) factory.getTrustManagers()[0],
                    Objects.requireNonNull(
                            ClientTls.read(authorities, null, null).trust()))) {
                for (X509Certificate authority : source.getAcceptedIssuers()) {
                    all.setCertificateEntry("ca-" + all.size(), authority);
                }
            }
            factory.init(all);
            return factory.getTrustManagers();
        } catch (GeneralSecurityException | IOException e) {
            throw LocationException.ofSetting("invalid AWS_CA_BUNDLE or ca_bundle: " + e.getMessage());
        }
    }

    /** Returns the response of a request; empty if its object or upload does not exist. A missing bucket is a failure. */
    static <T> Optional<T> ifFound(Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (AwsServiceException e) {
            if (e.statusCode() == NOT_FOUND && !hasCode(e, "NoSuchBucket")) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Sends a small request. */
    <T> T call(Request<T> request) throws IOException {
        return call(0, request);
    }

    /** Sends a request, with a deadline for this many bytes and with retries. Failures say why. */
    <T> T call(long bytes, Request<T> request) throws IOException {
        try {
            // Pauses bridge an outage. With wrong settings, they would only delay the error.
            Attempts used = hasWorked ? attempts : new Attempts(attempts.deadline(), Duration.ZERO);
            T result = used.run(bytes, () -> attempt(request), this::isTransient);
            hasWorked = true;
            return result;
        } catch (AwsServiceException e) {
            String reason = e.awsErrorDetails() == null
                    ? ""
                    : ": " + e.awsErrorDetails().errorMessage();
            throw new IOException("S3 responded with status " + e.statusCode() + reason, e);
        } catch (SdkException e) {
            Throwable cause = e.getCause() instanceof BucketHttp.ProxyFailure proxy ? proxy.getCause() : e.getCause();
            String advice = cause instanceof SSLHandshakeException
                    ? "; if the service has a private CA, set AWS_CA_BUNDLE to its PEM file"
                    : "";
            throw new IOException("S3 request failed: " + e.getMessage() + advice, e);
        }
    }

    private <T> T attempt(Request<T> request) throws IOException {
        try {
            return request.of(client);
        } catch (AwsServiceException rejection) {
            if (!isTransient(rejection) && (hasNewCredentials(rejection) || switchesToHostName())) {
                return request.of(client);
            }
            throw rejection;
        }
    }

    private boolean hasNewCredentials(AwsServiceException rejection) {
        if (!UNAUTHORIZED.contains(rejection.statusCode())) {
            return false;
        }
        AwsCredentials rejected = credentials.resolveCredentials();
        credentials.forget();
        return !credentials.resolveCredentials().equals(rejected);
    }

    /** Asks with a listing, because a service that ignores the host name would take a key for the name of a bucket. */
    private boolean switchesToHostName() {
        if (hasWorked || options.style() != BucketOptions.Style.EITHER) {
            return false;
        }
        try (S3Client other = client(options, false, credentials, environment)) {
            if (!name.equals(other.listObjectsV2(request -> request.bucket(name).maxKeys(1))
                    .name())) {
                return false;
            }
        } catch (SdkException _) {
            return false; // the first rejection is reported
        }
        client.close();
        client = client(options, false, credentials, environment);
        return true;
    }

    /** A service that was never reached probably has another address, CA or proxy, which users should learn at once. */
    private boolean isTransient(Throwable failure) {
        return switch (failure) {
            case AwsServiceException answer -> TRANSIENT.contains(answer.statusCode());
            case FileSystemException _ -> false;
            case ConnectException _, UnknownHostException _, SSLHandshakeException _, BucketHttp.ProxyFailure _ ->
                hasWorked;
            case IOException _, XMLStreamException _ -> true;
            default -> failure.getCause() != null && isTransient(failure.getCause());
        };
    }

    @Override
    public void close() {
        credentials.close();
        client.close();
    }
}
