package dev.paxoskv.node.cli.snapshot;

import java.util.Map;

/** The settings for S3 in this process. The commands read them from system properties. */
public final class BucketSettings {
    static final String KEY = "aws.accessKeyId";
    static final String SECRET = "aws.secretAccessKey";

    private static final String ENDPOINT = "aws.endpointUrlS3";
    private static final Map<String, String> LOGIN =
            Map.of(KEY, "id", SECRET, "secret", "aws.region", "us-east-1", "aws.disableEc2Metadata", "true");

    private BucketSettings() {}

    /** Selects a server, and logs in with the key {@code id} and the secret {@code secret}. */
    public static void use(String endpoint) {
        System.setProperty(ENDPOINT, endpoint);
        LOGIN.forEach(System::setProperty);
    }

    public static void clear() {
        System.clearProperty(ENDPOINT);
        LOGIN.keySet().forEach(System::clearProperty);
    }
}
