package dev.paxoskv.node.archive.s3;

import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkClientException;

/** The credentials that the SDK finds. It reads their files only once, so this starts a new search on demand. Thread-safe. */
final class BucketCredentials implements AwsCredentialsProvider, AutoCloseable {
    private @Nullable DefaultCredentialsProvider found;

    @Override
    public AwsCredentials resolveCredentials() {
        try {
            return provider().resolveCredentials();
        } catch (RuntimeException missing) { // for example, while a file is being replaced
            forget();
            throw SdkClientException.create(missing.getMessage());
        }
    }

    private synchronized DefaultCredentialsProvider provider() {
        if (found == null) {
            found = DefaultCredentialsProvider.builder().build();
        }
        return found;
    }

    /** Makes the next request read the credentials again. */
    synchronized void forget() {
        if (found != null) {
            found.close();
            found = null;
        }
    }

    @Override
    public void close() {
        forget();
    }
}
