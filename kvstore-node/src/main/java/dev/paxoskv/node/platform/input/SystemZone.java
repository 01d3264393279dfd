package dev.paxoskv.node.platform.input;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/**
 * The time zone as the program {@code date} shows it. Java's default zone can differ: Java takes it from the name of the link
 * {@code /etc/localtime} although a container may have another file there, and reads some values of {@code TZ} in its own way.
 */
final class SystemZone {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final int LONGEST_ANSWER = 16;

    private SystemZone() {}

    /** Returns the offset at a time; empty if there is no {@code date} that tells it. */
    static Optional<ZoneOffset> offsetAt(Instant time) {
        String seconds = Long.toString(time.getEpochSecond());
        List<String> command = System.getProperty("os.name", "").equals("Linux")
                ? List.of("date", "-d", "@" + seconds, "+%z")
                : List.of("date", "-r", seconds, "+%z");
        try {
            return ask(new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start());
        } catch (IOException | DateTimeException _) {
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static Optional<ZoneOffset> ask(Process date) throws IOException, InterruptedException {
        try (InputStream answer = date.getInputStream()) {
            return date.waitFor(PATIENCE)
                    ? Optional.of(ZoneOffset.of(new String(answer.readNBytes(LONGEST_ANSWER), US_ASCII).strip()))
                    : Optional.empty();
        } finally {
            date.destroyForcibly();
        }
    }
}
