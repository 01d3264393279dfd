package dev.paxoskv.node.cli.location;

import dev.paxoskv.node.cli.console.CommandFailure;
import dev.paxoskv.node.cli.console.ExitCode;
import dev.paxoskv.node.tls.ClientTls;
import dev.paxoskv.node.tls.TlsException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/**
 * A connection to S3, or to a service with the same interface. It is configured like other programs for S3. It uses the
 * variables {@code AWS_ACCESS_KEY_ID}, {@code AWS_REGION}, {@code AWS_ENDPOINT_URL_S3} and so on, the files in
 * {@code ~/.aws}, or the identity of the workload.
 */
final class Bucket implements AutoCloseable {
    private static final Duration SILENCE = Duration.ofSeconds(60);

    private final S3Client client;

    private Bucket(S3Client client) {
        this.client = client;
    }

    /** The S3 request of a command. */
    interface Request<T> {
        T of(S3Client client) throws IOException;
    }

    static Bucket open() {
        return open(BucketOptions.current());
    }

    static Bucket open(BucketOptions options) {
        UrlConnectionHttpClient.Builder http = UrlConnectionHttpClient.builder().socketTimeout(SILENCE);
        if (options.authorities() != null) {
            TrustManager[] trust = trust(options.authorities());
            http.tlsTrustManagersProvider(() -> trust);
        }
        S3ClientBuilder builder = S3Client.builder()
                .httpClientBuilder(http)
                .forcePathStyle(options.pathStyle())
                // Some services do not support signatures of parts and the newer checksums. Uploads have Content-MD5.
                .serviceConfiguration(service -> service.chunkedEncodingEnabled(false))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED);
        if (options.endpoint() != null) {
            builder.endpointOverride(options.endpoint());
        }
        if (options.region() != null) {
            builder.region(options.region());
        }
        try {
            return new Bucket(builder.build());
        } catch (SdkException e) {
            throw new CommandFailure(ExitCode.USAGE, "cannot use S3: " + e.getMessage());
        }
    }

    private static TrustManager[] trust(Path authorities) {
        try {
            return new TrustManager[] {ClientTls.read(authorities, null, null).trust()};
        } catch (TlsException e) {
            throw new CommandFailure(ExitCode.USAGE, "invalid AWS_CA_BUNDLE or ca_bundle: " + e.getMessage());
        }
    }

    /** Sends requests. Failures become {@link IOException}s that say why. */
    <T> T call(Request<T> request) throws IOException {
        try {
            return request.of(client);
        } catch (AwsServiceException e) {
            String reason = e.awsErrorDetails() == null
                    ? ""
                    : ": " + e.awsErrorDetails().errorMessage();
            throw new IOException("S3 responded with status " + e.statusCode() + reason, e);
        } catch (SdkException e) {
            String advice = e.getCause() instanceof SSLHandshakeException
                    ? "; if the service has a private CA, set AWS_CA_BUNDLE to its PEM file"
                    : "";
            throw new IOException("S3 request failed: " + e.getMessage() + advice, e);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
