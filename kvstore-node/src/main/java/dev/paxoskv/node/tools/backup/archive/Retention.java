package dev.paxoskv.node.tools.backup.archive;

import dev.paxoskv.node.platform.input.Times;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Finds the longest retention of all archivers of an archive, so that none deletes what another one has promised to keep. Each
 * renews a {@link Part.Claim}, which outlasts its crash by a day. Used by one thread.
 */
final class Retention {
    private static final long RENEW_MILLIS = Duration.ofHours(1).toMillis();
    private static final long LAPSE_MILLIS = Duration.ofDays(1).toMillis();

    private final ArchiveFiles files;
    private final long own;
    private final Consumer<String> events;
    private List<Part.Claim> claims = List.of();
    private long announced;

    Retention(ArchiveFiles files, Duration own, Consumer<String> events) {
        this.files = files;
        this.own = own.toMillis();
        this.events = events;
        this.announced = this.own;
    }

    /** Returns the oldest time that must stay restorable. */
    long limit(long now) throws IOException {
        claims = files.list(Part.Claim.DIRECTORY, 2, (n, _) -> new Part.Claim(n[0], n[1]));
        long longest = claims.stream()
                .filter(claim -> now - claim.millis() < LAPSE_MILLIS)
                .mapToLong(Part.Claim::retentionMillis)
                .reduce(own, Math::max);
        if (longest != announced && longest != own) {
            events.accept("another archiver keeps points longer, since " + Times.local(now - longest)
                    + ". Its retention applies until a day after it stops");
        }
        announced = longest;
        return now - longest;
    }

    /** Renews the own claim if that is due, and deletes the superfluous ones that {@link #limit} saw. */
    void renew(long now) throws IOException {
        if (claims.stream().anyMatch(claim -> claim.retentionMillis() == own && now - claim.millis() < RENEW_MILLIS)) {
            return;
        }
        files.mark(new Part.Claim(own, now));
        for (Part.Claim claim : claims) {
            if (claim.retentionMillis() == own || now - claim.millis() >= LAPSE_MILLIS) {
                files.delete(claim);
            }
        }
    }
}
