package dev.paxoskv.node.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.wire.MemberStatus;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchiverContactTest {
    @TempDir
    private Path directory;

    private long seconds;

    private ArchiverContact started() {
        ArchiverContact contact =
                new ArchiverContact(() -> seconds * 1_000_000_000, () -> Instant.ofEpochSecond(seconds));
        contact.keepIn(directory.resolve("archiver"));
        return contact;
    }

    @Test
    void silenceOutlastsARestartUntilTheArchiverIsRetired() {
        assertThat(started().status()).isEmpty();
        started().archived(7);
        seconds += 600;
        ArchiverContact contact = started();
        assertThat(contact.status()).contains(new MemberStatus.Archiver(0, 600_000, null));
        contact.forget();
        assertThat(contact.status()).isEmpty();
        assertThat(started().status()).isEmpty();
    }

    @Test
    void errorIsOneShortLineAndEndsWhenItIsNotRepeated() {
        ArchiverContact contact = started();
        contact.failed("bucket\nfull" + "!".repeat(9000));
        seconds += 29;
        contact.archived(7);
        assertThat(contact.status().orElseThrow().error())
                .startsWith("bucket full")
                .hasSize(ArchiverContact.LONGEST_ERROR);
        seconds++;
        contact.archived(8);
        assertThat(contact.status()).contains(new MemberStatus.Archiver(8, 0, null));
    }
}
