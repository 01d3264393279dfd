package dev.paxoskv.node.tools.backup.location;

import dev.paxoskv.node.tools.backup.archive.ArchiveStore;
import dev.paxoskv.node.tools.backup.archive.DamagedFileException;
import dev.paxoskv.node.tools.backup.archive.LocationException;
import dev.paxoskv.node.tools.backup.encryption.Age;
import dev.paxoskv.node.tools.backup.encryption.KeyMismatchException;
import dev.paxoskv.node.tools.backup.encryption.KeyMismatchException.Kind;
import dev.paxoskv.node.tools.backup.encryption.KeyRing;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Encrypts the snapshots and segments of archives. Without keys, it only recognizes encrypted ones.
 *
 * <p>The archive of a cluster is encrypted entirely or not at all: a reader that accepted plain files would accept forged
 * ones. A missing key is never reported as damage. A writer follows changes of its key file, and ends with a {@link
 * LocationException} before it touches an archive that its keys do not match.
 */
final class EncryptedStore implements ArchiveStore {
    /** The other directories have only log indexes and times, like the names of all files. */
    private static final List<String> ENCRYPTED = List.of("snapshots", "log");

    private final ArchiveStore stored;
    private final boolean isWriter;
    private final Set<String> matchingClusters = new HashSet<>();
    private KeyRing keys;

    EncryptedStore(ArchiveStore stored, KeyRing keys, boolean isWriter) {
        this.stored = stored;
        this.keys = keys;
        this.isWriter = isWriter;
    }

    private static String cluster(String name) {
        return name.split("/", 2)[0];
    }

    private static boolean hasData(String name) {
        return ENCRYPTED.stream().anyMatch(directory -> name.startsWith(cluster(name) + "/" + directory + "/"));
    }

    private synchronized KeyRing checkedKeys(String name) throws IOException {
        if (!isWriter) {
            return keys;
        }
        KeyRing current = keys.current();
        if (!current.equals(keys)) {
            keys = current;
            matchingClusters.clear();
        }
        if (!matchingClusters.contains(cluster(name))) {
            Optional<KeyMismatchException> mismatch = mismatch(keys, cluster(name));
            if (mismatch.isPresent()) {
                String reason = mismatch.get().kind() == Kind.UNENCRYPTED
                        ? "it is not encrypted; start the encrypted archive in another location"
                        : mismatch.get().getMessage();
                throw new LocationException(
                        "cannot continue the archive of cluster " + cluster(name) + " in " + stored + ": " + reason);
            }
            matchingClusters.add(cluster(name));
        }
        return keys;
    }

    /** Another archiver may have begun to use another key. */
    private synchronized void checkAgain() {
        matchingClusters.clear();
    }

    /** Tries the keys on the ends of an archive. A plain file among encrypted ones is damage, and no mismatch. */
    private Optional<KeyMismatchException> mismatch(KeyRing tried, String cluster) throws IOException {
        Optional<KeyMismatchException> unencrypted = Optional.empty();
        boolean anyMatches = false;
        for (String name : ends(cluster)) {
            try (var _ = open(tried, name)) {
                anyMatches = true;
            } catch (KeyMismatchException e) {
                if (e.kind() != Kind.UNENCRYPTED) {
                    return Optional.of(e);
                }
                unencrypted = Optional.of(e);
            } catch (DamagedFileException | NoSuchFileException _) {
                // says nothing about the keys
            }
        }
        return anyMatches ? Optional.empty() : unencrypted;
    }

    /** Returns the oldest and the newest snapshot and segment. */
    private Set<String> ends(String cluster) throws IOException {
        Set<String> ends = new TreeSet<>();
        for (String each : ENCRYPTED) {
            String directory = cluster + "/" + each;
            List<String> names = stored.list(directory).stream()
                    .filter(item -> item.bytes() > 0 && item.name().matches("[0-9-]+"))
                    .map(Item::name)
                    .sorted()
                    .toList();
            if (!names.isEmpty()) {
                ends.add(directory + "/" + names.getFirst());
                ends.add(directory + "/" + names.getLast());
            }
        }
        return ends;
    }

    private InputStream open(KeyRing used, String name) throws IOException {
        return Age.decrypt(used, stored.read(name), reason -> new DamagedFileException(name, reason));
    }

    @Override
    public InputStream read(String name) throws IOException {
        KeyRing used = checkedKeys(name);
        try {
            return hasData(name) ? open(used, name) : stored.read(name);
        } catch (KeyMismatchException e) {
            if (e.kind() == Kind.UNENCRYPTED && mismatch(used, cluster(name)).isEmpty()) {
                throw new DamagedFileException(name, "it is not encrypted, unlike the rest of the archive");
            }
            checkAgain();
            throw e;
        }
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        KeyRing used = checkedKeys(name);
        if (used.isEmpty() || !hasData(name)) {
            stored.put(name, content);
            return;
        }
        ByteArrayOutputStream encrypted = new ByteArrayOutputStream();
        encrypt(used, out -> out.write(content), encrypted);
        stored.put(name, encrypted.toByteArray());
    }

    @Override
    public void write(String name, Content content) throws IOException {
        KeyRing used = checkedKeys(name);
        stored.write(name, used.isEmpty() || !hasData(name) ? content : out -> encrypt(used, content, out));
    }

    private static void encrypt(KeyRing used, Content content, OutputStream out) throws IOException {
        OutputStream plain = Age.encrypt(used, out);
        content.writeTo(plain);
        plain.close(); // only complete content gets a last chunk
    }

    @Override
    public void delete(String name) throws IOException {
        var _ = checkedKeys(name);
        stored.delete(name);
    }

    @Override
    public void deleteUnfinished(String directory, Instant before) throws IOException {
        var _ = checkedKeys(directory);
        stored.deleteUnfinished(directory, before);
    }

    @Override
    public List<String> directories() throws IOException {
        return stored.directories();
    }

    @Override
    public List<Item> list(String directory) throws IOException {
        return stored.list(directory);
    }

    @Override
    public void close() {
        stored.close();
    }

    @Override
    public String toString() {
        return stored.toString();
    }
}
