package dev.paxoskv.node.tools.backup.s3;

import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpService;
import software.amazon.awssdk.utils.AttributeMap;

/**
 * Gives the clients that the SDK creates by itself, for STS and SSO, the region, the CAs and the proxy of the bucket. They
 * take settings only from system properties, and the SDK creates this class by its name.
 */
public final class LoginClients implements SdkHttpService {
    /** Call it before the SDK looks for credentials. */
    static void configure(BucketOptions options) {
        System.setProperty(SdkSystemSetting.SYNC_HTTP_SERVICE_IMPL.property(), LoginClients.class.getName());
        if (options.region() != null) { // without one, the SDK ignores the endpoint, and sends the token to Amazon
            System.setProperty(
                    SdkSystemSetting.AWS_REGION.property(), options.region().id());
        }
    }

    @Override
    public SdkHttpClient.Builder<?> createHttpClientBuilder() {
        return new Builder();
    }

    private static final class Builder implements SdkHttpClient.Builder<Builder> {
        @Override
        public SdkHttpClient buildWithDefaults(AttributeMap defaults) {
            return new BucketHttp(BucketOptions.current().authorities(), System.getenv());
        }
    }
}
