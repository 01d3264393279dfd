package dev.paxoskv.node.server.service;

import dev.paxoskv.client.internal.wire.MemberStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What this node has last heard from an archiver. The time of an empty file keeps the last contact, because a rolling restart
 * must not end the alarm about an archiver that has stopped. Thread-safe; {@link #status} never waits for the disk.
 */
final class ArchiverContact {
    static final int LONGEST_ERROR = 500;

    /** An archiver repeats its error every few seconds. A second one that works must not hide it in between. */
    private static final long ERROR_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long SAVE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final LongSupplier nanoTime;
    private final InstantSource clock;
    private volatile @Nullable Contact last;
    private @Nullable TimeFile file;
    private long saved;

    private record Contact(long slot, long time, @Nullable String error, long errorTime) {}

    ArchiverContact(LongSupplier nanoTime, InstantSource clock) {
        this.nanoTime = nanoTime;
        this.clock = clock;
    }

    /** Continues with the contact in a file, and keeps later ones there. */
    synchronized void keepIn(Path place) {
        file = new TimeFile(place);
        file.read().ifPresent(time -> {
            long age = Math.max(0, clock.millis() - time.toEpochMilli());
            saved = nanoTime.getAsLong() - TimeUnit.MILLISECONDS.toNanos(age);
            last = new Contact(0, saved, null, 0);
        });
    }

    /** An archiver has stored the log up to a slot. */
    synchronized void archived(long slot) {
        long now = nanoTime.getAsLong();
        Contact before = last;
        heard(
                before != null && now - before.errorTime() < ERROR_NANOS
                        ? new Contact(slot, now, before.error(), before.errorTime())
                        : new Contact(slot, now, null, 0));
    }

    synchronized void failed(String error) {
        long now = nanoTime.getAsLong();
        Contact before = last;
        String text =
                error.substring(0, Math.min(error.length(), LONGEST_ERROR)).replaceAll("[\\p{Cc}\\p{Cs}]", " ");
        heard(new Contact(before == null ? 0 : before.slot(), now, text, now));
    }

    private void heard(Contact contact) {
        boolean due = last == null || contact.time() - saved >= SAVE_NANOS;
        last = contact;
        if (due && file != null) {
            saved = contact.time();
            file.write(clock.instant());
        }
    }

    synchronized void forget() {
        try {
            if (file != null) {
                Files.deleteIfExists(file.path());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        last = null;
    }

    Optional<MemberStatus.Archiver> status() {
        return Optional.ofNullable(last)
                .map(contact -> new MemberStatus.Archiver(
                        contact.slot(),
                        TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - contact.time()),
                        contact.error()));
    }
}
