package dev.paxoskv.node.tools.backup.s3;

import dev.paxoskv.node.tools.backup.archive.LocationException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;

/**
 * How to reach S3, according to the variables and profiles of the AWS tools. The SDK for Java reads only some of them.
 *
 * @param endpoint null for Amazon's S3
 * @param region null if the SDK has to find it
 * @param authorities a PEM file with CAs in addition to those of the Java runtime; null for none
 */
record BucketOptions(
        @Nullable URI endpoint,
        @Nullable Region region,
        Style style,
        @Nullable Path authorities) {

    /** Where a request names its bucket. */
    enum Style {
        PATH,
        /** In the host name. */
        VIRTUAL,
        /** In the path, unless only the host name works. Releases differ in this for the endpoint of a profile. */
        EITHER
    }

    /** Signatures need a region. Other services than Amazon's mostly ignore it. */
    private static final Region ANY_REGION = Region.US_EAST_1;

    /** Alibaba OSS, Tencent COS and Huawei OBS reject the path style. */
    private static final Pattern VIRTUAL_HOSTED =
            Pattern.compile("(?i).*\\.(aliyuncs|myqcloud|myhuaweicloud)\\.com(:[0-9]+)?");

    /** Returns the options of this process. */
    static BucketOptions current() {
        Sources sources = new Sources(System.getProperties(), System.getenv(), ProfileFiles.read());
        if (sources.logsIn()) {
            ProfileFiles.requireReadableForLogin();
        }
        return of(sources.properties(), sources.environment(), sources.profiles());
    }

    /** A system property takes precedence over a variable, and a variable over the profile. */
    static BucketOptions of(Properties properties, Map<String, String> environment, ProfileFile profiles) {
        Sources sources = new Sources(properties, environment, profiles);
        Optional<String> explicit = sources.setting("aws.endpointUrlS3", "AWS_ENDPOINT_URL_S3")
                .or(() -> sources.setting("aws.endpointUrl", "AWS_ENDPOINT_URL"));
        URI endpoint =
                explicit.or(sources::endpointOfProfile).map(BucketOptions::url).orElse(null);
        Region region = sources.setting("aws.region", "AWS_REGION")
                .or(() -> sources.variable("AWS_DEFAULT_REGION"))
                .or(() -> sources.profile("region"))
                .map(Region::of)
                .orElse(endpoint == null ? null : ANY_REGION);
        String style = sources.variable("AWS_S3_ADDRESSING_STYLE")
                .or(() -> sources.profile("s3.addressing_style"))
                .orElse("auto");
        Path authorities = sources.variable("AWS_CA_BUNDLE")
                .or(() -> sources.profile("ca_bundle"))
                .filter(_ -> endpoint == null || "https".equals(endpoint.getScheme()))
                .map(Path::of)
                .orElse(null);
        return new BucketOptions(
                endpoint,
                region,
                style(style, endpoint, explicit.isPresent() ? Style.PATH : Style.EITHER),
                authorities);
    }

    private static URI url(String text) {
        try {
            URI url = new URI(text);
            String scheme = String.valueOf(url.getScheme()).toLowerCase(Locale.ROOT);
            if ((scheme.equals("http") || scheme.equals("https")) && url.getAuthority() != null) {
                return new URI(scheme + text.substring(scheme.length()));
            }
        } catch (URISyntaxException _) {
            // reported below
        }
        throw usage("invalid S3 endpoint \"" + text + "\": expected a URL such as https://minio.example.org:9000");
    }

    private static Style style(String style, @Nullable URI endpoint, Style usual) {
        return switch (style.toLowerCase(Locale.ROOT)) {
            case "path" -> Style.PATH;
            case "virtual" -> Style.VIRTUAL;
            case "auto" ->
                endpoint != null
                                && !VIRTUAL_HOSTED
                                        .matcher(endpoint.getAuthority())
                                        .matches()
                        ? usual
                        : Style.VIRTUAL;
            default -> throw usage("invalid S3 addressing style \"" + style + "\": expected path, virtual or auto");
        };
    }

    private static LocationException usage(String message) {
        return LocationException.ofSetting(message);
    }

    /** A blank value counts as none. */
    private record Sources(Properties properties, Map<String, String> environment, ProfileFile profiles) {

        Optional<String> setting(String property, String variable) {
            return given(Optional.ofNullable(properties.getProperty(property))).or(() -> variable(variable));
        }

        Optional<String> variable(String name) {
            return given(Optional.ofNullable(environment.get(name)));
        }

        Optional<String> profile(String property) {
            String name = setting("aws.profile", "AWS_PROFILE").orElse("default");
            return given(profiles.profile(name).flatMap(profile -> profile.property(property)));
        }

        /** Whether the SDK gets its credentials from STS or SSO. */
        boolean logsIn() {
            return setting("aws.accessKeyId", "AWS_ACCESS_KEY_ID").isEmpty()
                    && setting("aws.roleArn", "AWS_ROLE_ARN")
                            .or(() -> profile("role_arn"))
                            .or(() -> profile("sso_role_name"))
                            .isPresent();
        }

        Optional<String> endpointOfProfile() {
            boolean ignored = variable("AWS_IGNORE_CONFIGURED_ENDPOINT_URLS")
                    .or(() -> profile("ignore_configured_endpoint_urls"))
                    .map(Boolean::parseBoolean)
                    .orElse(false);
            Optional<String> ofService = profile("services")
                    .flatMap(name -> profiles.getSection("services", name))
                    .flatMap(services -> services.property("s3.endpoint_url"));
            return ignored ? Optional.empty() : given(ofService).or(() -> profile("endpoint_url"));
        }

        private static Optional<String> given(Optional<String> value) {
            return value.map(String::strip).filter(text -> !text.isEmpty());
        }
    }
}
