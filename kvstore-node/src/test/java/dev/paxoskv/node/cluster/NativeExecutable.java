package dev.paxoskv.node.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The switch that lets tests run the native executable in place of the JVM build. */
public final class NativeExecutable {
    /** The absolute path of the executable. {@code deploy/local/paxoskv} reads it too. Empty selects the JVM build. */
    public static final String VARIABLE = "NATIVE_PAXOSKV";

    /** What a native executable prints if its build has left something out. Libraries may only log it. */
    public static final Pattern MISSING_PART = Pattern.compile(
            "Missing\\w+(RegistrationError|Exception)|UnsupportedFeature"
                    + "|ClassNotFound|NoClassDefFound|NoSuch(Method|Field)|UnsatisfiedLink|InvalidDefinition|NullPointer");

    private static final String PATH = System.getenv().getOrDefault(VARIABLE, "");

    /** Tests select their S3 server with system properties, which another process does not see. */
    private static final Map<String, String> S3_VARIABLES = Map.of(
            "aws.endpointUrlS3", "AWS_ENDPOINT_URL_S3",
            "aws.endpointUrlSts", "AWS_ENDPOINT_URL_STS",
            "aws.region", "AWS_REGION",
            "aws.accessKeyId", "AWS_ACCESS_KEY_ID",
            "aws.secretAccessKey", "AWS_SECRET_ACCESS_KEY",
            "aws.roleArn", "AWS_ROLE_ARN",
            "aws.webIdentityTokenFile", "AWS_WEB_IDENTITY_TOKEN_FILE");

    private NativeExecutable() {}

    public static boolean isSelected() {
        return !PATH.isEmpty();
    }

    /** A command of the executable, with the S3 settings of this process. */
    public static ProcessBuilder command(String... arguments) {
        List<String> words = new ArrayList<>(List.of(PATH));
        words.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(words);
        builder.environment().remove("JAVA_HOME");
        builder.environment().put("AWS_EC2_METADATA_DISABLED", "true");
        S3_VARIABLES.forEach((property, variable) ->
                builder.environment().compute(variable, (_, _) -> System.getProperty(property)));
        return builder;
    }
}
