package dev.paxoskv.node.data.recovery;

import dev.paxoskv.node.data.storage.HeldDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * The data that a recovery has moved aside on one node. A small file beside that data describes it, so that {@code diagnose}
 * can say whether it has writes that the new cluster lacks.
 *
 * @param directory where it is
 * @param cluster the id of its cluster; empty if it is unknown
 * @param logIndex the last entry that it has. For a survivor, the one from which the new cluster has continued. 0 for a restore
 */
public record KeptData(String directory, String cluster, long logIndex, Role role) {
    private static final Logger LOG = Logger.getLogger(KeptData.class);
    private static final String FILE = "recovery";
    private static final int MAX_FILE_BYTES = 100;
    private static final int MAX_DIRECTORIES = 16;

    /** The part that the data has had in the recovery. */
    public enum Role {
        /** The new cluster has continued from it. */
        SURVIVOR,
        /** The same, although it was known to lack entries. */
        INCOMPLETE_SURVIVOR,
        /** Its member has joined a cluster that continues from other data. */
        INVITED,
        /** It is the data directory itself, which a restore has filled to replace that cluster. */
        RESTORED,
        /** It has no description, for example because an older release has moved it. */
        UNKNOWN
    }

    /** Describes a restored data directory, if its cluster replaces another one. */
    public static void noteRestore(Path dataDirectory, Created restored) {
        SavedStanding.replaced(dataDirectory, restored.member())
                .ifPresent(old -> new KeptData(dataDirectory.toString(), old.toString(), 0, Role.RESTORED).save());
    }

    /** The file with this description. */
    public Path file() {
        return Path.of(directory, FILE);
    }

    /** Writes the description. The recovery is complete by then, so a failure is only logged. */
    public void save() {
        try {
            Files.writeString(file(), cluster + " " + logIndex + " " + role + "\n");
        } catch (IOException failure) {
            LOG.warnf("cannot describe the data in %s: %s", directory, failure);
        }
    }

    /** Lists what earlier recoveries have left in a data directory. One that cannot be read has nothing. */
    public static List<KeptData> in(Path dataDirectory) {
        try (Stream<Path> entries = Files.list(dataDirectory.toAbsolutePath())) {
            Stream<KeptData> moved = entries.filter(
                            entry -> HeldDirectory.isRetired(String.valueOf(entry.getFileName())))
                    .sorted()
                    .limit(MAX_DIRECTORIES)
                    .map(KeptData::read);
            Stream<KeptData> restored =
                    Stream.of(read(dataDirectory.toAbsolutePath())).filter(own -> own.role() == Role.RESTORED);
            return Stream.concat(restored, moved).toList();
        } catch (IOException _) {
            return List.of();
        }
    }

    private static KeptData read(Path directory) {
        Path file = directory.resolve(FILE);
        try {
            String[] words = Files.size(file) > MAX_FILE_BYTES
                    ? new String[0]
                    : Files.readString(file).strip().split(" ", -1);
            if (words.length == 3) {
                return new KeptData(directory.toString(), words[0], Long.parseLong(words[1]), Role.valueOf(words[2]));
            }
        } catch (IOException | IllegalArgumentException _) {
            // the data is still there, and must be reported
        }
        return new KeptData(directory.toString(), "", 0, Role.UNKNOWN);
    }
}
