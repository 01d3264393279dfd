package dev.paxoskv.node.tools.backup.s3;

import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkClientException;

/** The credentials that the SDK finds. It reads their files only once, so this starts a new search on demand. Thread-safe. */
final class BucketCredentials implements AwsCredentialsProvider, AutoCloseable {
    /** The SDK's own message asks for a module on the class path. */
    private static final String AWS_LOGIN = "a profile of 'aws login' (login_session) is not supported; use another"
            + " profile with 'credential_process = aws configure export-credentials --profile NAME --format process'";

    private @Nullable DefaultCredentialsProvider found;

    @Override
    public AwsCredentials resolveCredentials() {
        try {
            return ProfileFiles.whileVisible(provider()::resolveCredentials);
        } catch (RuntimeException missing) { // for example, while a file is being replaced
            forget();
            String reason = String.valueOf(missing.getMessage());
            throw SdkClientException.create(reason.contains("login_session") ? AWS_LOGIN : reason);
        }
    }

    private synchronized DefaultCredentialsProvider provider() {
        if (found == null) {
            found = DefaultCredentialsProvider.builder()
                    .profileFile(ProfileFiles::read)
                    .build();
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
