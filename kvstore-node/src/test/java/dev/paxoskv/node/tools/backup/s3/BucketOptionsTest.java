package dev.paxoskv.node.tools.backup.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.tools.backup.s3.BucketOptions.Style;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;

/** Tests that the variables and profiles of the AWS tools have their usual meaning. Nothing here opens a connection. */
class BucketOptionsTest {
    private static final String ENDPOINT = "AWS_ENDPOINT_URL_S3";
    private static final String MINIO = "https://minio.example.org:9000";

    private static final String CONFIG = """
        [profile minio]
        region = eu-west-3
        endpoint_url = https://minio.example.org:9000
        ca_bundle = profile.pem

        [profile ceph]
        endpoint_url = https://other.example.org
        services = own
        s3 =
          addressing_style = virtual

        [services own]
        s3 =
          endpoint_url = https://ceph.example.org
        """;

    private final Properties properties = new Properties();

    private BucketOptions of(Map<String, String> environment) {
        ProfileFile profiles = ProfileFile.builder()
                .type(ProfileFile.Type.CONFIGURATION)
                .content(CONFIG)
                .build();
        return BucketOptions.of(properties, environment, profiles);
    }

    /** Without a cached login, the SDK fails before it connects. */
    @Test
    void ssoProfilesAreSupported() {
        ProfileFile profiles = ProfileFile.builder()
                .type(ProfileFile.Type.CONFIGURATION)
                .content("""
                    [default]
                    sso_session = test-without-login
                    sso_account_id = 111122223333
                    sso_role_name = backups

                    [sso-session test-without-login]
                    sso_region = eu-west-3
                    sso_start_url = https://sso.example.org/start
                    """)
                .build();
        try (ProfileCredentialsProvider provider = ProfileCredentialsProvider.builder()
                .profileFile(profiles)
                .profileName("default")
                .build()) {
            assertThatThrownBy(provider::resolveCredentials).hasMessageContaining("run aws sso login");
        }
    }

    @Test
    void withoutSettingsTheSdkDecides() {
        assertThat(of(Map.of(ENDPOINT, "", "AWS_REGION", " ")))
                .isEqualTo(new BucketOptions(null, null, Style.VIRTUAL, null));
    }

    @Test
    void anEndpointNeedsNoRegionAndUsesThePathStyle() {
        BucketOptions expected = new BucketOptions(URI.create(MINIO), Region.US_EAST_1, Style.PATH, null);
        assertThat(of(Map.of(ENDPOINT, MINIO))).isEqualTo(expected);
        assertThat(of(Map.of("AWS_ENDPOINT_URL", "HTTPS://minio.example.org:9000\r\n")))
                .isEqualTo(expected);
    }

    @Test
    void theRegionComesFromTheFirstSourceThatHasOne() {
        assertThat(of(Map.of(ENDPOINT, MINIO, "AWS_PROFILE", "minio")).region()).isEqualTo(Region.EU_WEST_3);
        assertThat(of(Map.of("AWS_PROFILE", "minio", "AWS_DEFAULT_REGION", "eu-west-2"))
                        .region())
                .isEqualTo(Region.EU_WEST_2);
        Map<String, String> both = Map.of("AWS_DEFAULT_REGION", "eu-west-2", "AWS_REGION", "eu-west-1");
        assertThat(of(both).region()).isEqualTo(Region.EU_WEST_1);
        properties.setProperty("aws.region", "eu-north-1");
        assertThat(of(both).region()).isEqualTo(Region.EU_NORTH_1);
    }

    @Test
    void aProfileCanHaveAllSettings() {
        assertThat(of(Map.of("AWS_PROFILE", "minio")))
                .isEqualTo(
                        new BucketOptions(URI.create(MINIO), Region.EU_WEST_3, Style.EITHER, Path.of("profile.pem")));
        assertThat(of(Map.of("AWS_PROFILE", "ceph")))
                .isEqualTo(new BucketOptions(
                        URI.create("https://ceph.example.org"), Region.US_EAST_1, Style.VIRTUAL, null));
        assertThat(of(Map.of("AWS_PROFILE", "minio", "AWS_IGNORE_CONFIGURED_ENDPOINT_URLS", "true"))
                        .endpoint())
                .isNull();
    }

    @Test
    void variablesTakePrecedenceOverTheProfile() {
        assertThat(of(Map.of("AWS_PROFILE", "minio", "AWS_CA_BUNDLE", "ca.pem")).authorities())
                .isEqualTo(Path.of("ca.pem"));
        assertThat(of(Map.of("AWS_PROFILE", "ceph", ENDPOINT, MINIO, "AWS_S3_ADDRESSING_STYLE", "Path")))
                .isEqualTo(new BucketOptions(URI.create(MINIO), Region.US_EAST_1, Style.PATH, null));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://oss-cn-hangzhou.aliyuncs.com",
                "https://cos.ap-beijing.myqcloud.com:443/",
                "https://obs.cn-north-4.myhuaweicloud.com"
            })
    void servicesWithoutThePathStyleAreKnown(String endpoint) {
        assertThat(of(Map.of(ENDPOINT, endpoint)).style()).isEqualTo(Style.VIRTUAL);
    }

    @Test
    void invalidValuesAreNamed() {
        assertThatThrownBy(() -> of(Map.of(ENDPOINT, "minio:9000")))
                .hasMessageContaining("invalid S3 endpoint \"minio:9000\": expected a URL");
        assertThatThrownBy(() -> of(Map.of("AWS_S3_ADDRESSING_STYLE", "host")))
                .hasMessageContaining("\"host\": expected path, virtual or auto");
    }
}
