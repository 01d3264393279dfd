package dev.paxoskv.node.data.storage;

import dev.paxoskv.node.shell.ShellWord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes the data directories of etcd, also incomplete copies. A node that started there with an empty store would look
 * to its clients like the loss of all keys. This class only reads.
 */
public final class EtcdDirectory {
    private static final String OWN_STORE = "paxoskv.mv";
    private static final String MEMBER = "member";
    private static final List<String> PARTS = List.of("snap", "wal", "wal.tmp");
    private static final Pattern FILE = Pattern.compile("\\p{XDigit}{16}-\\p{XDigit}{16}\\.(wal|snap)");
    private static final int MOST_NAMES = 10_000;

    private EtcdDirectory() {}

    /** The node that is to serve the data, for the commands in the message. */
    public record Successor(String name, String peer, String http, String grpc) {}

    /** The same as {@link #reject(Path, Successor)}, for a node with the default name and addresses. */
    public static void reject(Path directory) {
        reject(directory, new Successor("n1", ":3000", ":4000", ":5000"));
    }

    /**
     * Call this before anything is written, even a lock file.
     *
     * @throws StorageException with the commands for a migration, if the directory has data of etcd and none of PaxosKV
     */
    public static void reject(Path directory, Successor node) {
        if (hasDataOfEtcd(directory) && !hasOwnData(directory)) {
            throw new StorageException(steps(directory.toAbsolutePath().normalize(), node));
        }
    }

    /** Whether a directory has data of PaxosKV. */
    public static boolean hasOwnData(Path directory) {
        return Files.exists(directory.resolve(OWN_STORE));
    }

    /** Only etcd can replay its log, and only a quorum knows which of its entries are committed. */
    private static String steps(Path given, Successor node) {
        return """
                %s has data of etcd, which PaxosKV cannot use in place; nothing was changed.
                To migrate it, stop all clients and watchers, start etcd again with its usual flags, and run these commands
                with your addresses and TLS options. The first one must succeed: then the member has all writes.
                  etcdctl --endpoints=127.0.0.1:2379 get any-key
                  etcdctl --endpoints=127.0.0.1:2379 snapshot save etcd.db
                  paxoskv snapshot restore etcd.db --data-dir %s --name %s --peer %s --http %s --grpc %s --bump-revision 0
                Then stop all members of etcd, start one node on the new directory, and add the others with empty ones.
                Do not restore member/snap/db: it can lack writes that are only in etcd's write-ahead log.
                If etcd has no quorum or does not start, see "If etcd cannot run" in the guide "Migrate from etcd".""".formatted(
                        given,
                        ShellWord.of(top(given) + "-paxoskv"),
                        ShellWord.of(node.name),
                        address(node.peer),
                        address(node.http),
                        address(node.grpc));
    }

    /** Whether this is etcd's data directory, its {@code member} directory, or that of its log or its database. */
    public static boolean hasDataOfEtcd(Path directory) {
        Path given = directory.toAbsolutePath();
        return Files.exists(given.resolve(MEMBER), LinkOption.NOFOLLOW_LINKS)
                || isPart(given)
                || PARTS.stream().map(given::resolve).anyMatch(EtcdDirectory::isPart);
    }

    private static boolean isPart(Path directory) {
        Path named = directory.normalize();
        if (PARTS.stream().anyMatch(part -> named.endsWith(Path.of(MEMBER, part)))) {
            return Files.exists(directory);
        }
        if (!Files.isDirectory(directory)) {
            return false; // a listing would open and close the file, which releases this process's lock on it
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.limit(MOST_NAMES)
                    .map(file -> String.valueOf(file.getFileName()))
                    .anyMatch(name -> FILE.matcher(name).matches() || (name.equals("db") && named.endsWith("snap")));
        } catch (IOException | UncheckedIOException _) {
            return false; // the caller creates the directory, or reports why it is unusable
        }
    }

    /** The new directory must not be inside of etcd's. */
    private static Path top(Path given) {
        Path member =
                PARTS.stream().anyMatch(given::endsWith) ? given.resolve("..").normalize() : given;
        return member.endsWith(MEMBER) ? member.resolve("..").normalize() : given;
    }

    private static String address(String address) {
        return ShellWord.of(address.startsWith(":") ? "localhost" + address : address);
    }
}
