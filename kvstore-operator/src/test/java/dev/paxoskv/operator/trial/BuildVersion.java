package dev.paxoskv.operator.trial;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The version of this checkout. */
public final class BuildVersion {
    /** As Maven has it. */
    public static final String FULL = read();

    /** As charts and images have it. */
    public static final String VERSION = FULL.replace("-SNAPSHOT", "");

    private BuildVersion() {}

    private static String read() {
        try {
            return Pattern.compile("<artifactId>paxoskv</artifactId>\\s*<version>([^<]+)")
                    .matcher(Files.readString(Path.of("..", "pom.xml")))
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group(1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
