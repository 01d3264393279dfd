package dev.paxoskv.node.tools.backup.archive;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Stores the {@link Head}. A directory has it in one file. In a bucket, its name changes every hour, because services with
 * versioning throttle or reject an object that has very many versions. Readers look in both places, so an archive can be copied
 * from one kind to the other.
 */
record Heads(ArchiveFiles files) {
    static final String DIRECTORY = "heads";

    /** Replaces the single file. Its last content would hide a loss of the hourly ones, and older versions need the file. */
    private static final Head MOVED = new Head(0, 0);

    private static final Comparator<Head> ORDER =
            Comparator.comparingLong(Head::slot).thenComparingLong(Head::millis);
    private static final long HOUR_MILLIS = 3_600_000;
    private static final int MOST_BYTES = 100;
    private static final int KEPT = 2;

    /** Limits the requests if an archiver may not delete. */
    private static final int MOST_READ = 8;

    private record Hourly(String name, Head head) {}

    /** Returns the head that is furthest on; {@link Head#NONE} if there is no intact one. */
    Head read() throws IOException {
        Head single = read(Head.NAME);
        List<Head> all = new ArrayList<>(List.of(single.equals(MOVED) ? Head.NONE : single));
        read(names()).forEach(hourly -> all.add(hourly.head()));
        return all.stream().max(ORDER).orElseThrow();
    }

    private List<String> names() throws IOException {
        return files.list(DIRECTORY, 1, (n, _) -> Names.of(DIRECTORY, n)).stream()
                .sorted(Comparator.reverseOrder())
                .limit(MOST_READ)
                .toList();
    }

    /** Sorts by content, oldest first, because a wrong clock may have chosen a name. */
    private List<Hourly> read(List<String> names) throws IOException {
        List<Hourly> found = new ArrayList<>();
        for (String name : names) {
            found.add(new Hourly(name, read(name)));
        }
        found.sort(Comparator.comparing(Hourly::head, ORDER));
        return found;
    }

    private Head read(String name) throws IOException {
        try (InputStream in = files.store().read(files.path(name))) {
            return Head.decode(in.readNBytes(MOST_BYTES));
        } catch (NoSuchFileException _) {
            return Head.NONE;
        }
    }

    void putSingle(Head head) throws IOException {
        files.store().put(files.path(Head.NAME), head.encode());
    }

    void putHourly(Head head, long now) throws IOException {
        files.store().put(files.path(Names.of(DIRECTORY, now - now % HOUR_MILLIS)), head.encode());
        if (!read(Head.NAME).equals(MOVED)) {
            putSingle(MOVED);
        }
    }

    void deleteOld() throws IOException {
        List<String> names = names();
        if (names.size() > KEPT) {
            for (Hourly old : read(names).subList(0, names.size() - KEPT)) {
                files.store().delete(files.path(old.name()));
            }
        }
    }
}
