package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.EtcdDirectory;
import dev.paxoskv.node.data.storage.HeldDirectory;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.OfflineLog;
import dev.paxoskv.node.data.storage.PrivateFiles;
import dev.paxoskv.node.data.storage.StorageEngine;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.chunk.SafeFileStore;
import dev.paxoskv.node.data.storage.mvstore.disk.DirectoryDisk;
import dev.paxoskv.node.data.storage.mvstore.disk.DirectoryLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The default engine: durable, in one directory. */
public final class MvStoreEngine implements StorageEngine {

    @Override
    public String name() {
        return "mvstore";
    }

    @Override
    public NodeStorage open(Path directory, StorageOptions options) {
        DirectoryLock lock = lock(directory);
        return DataDirectory.open(new DirectoryDisk(directory.toAbsolutePath()), lock, options, SafeFileStore::new);
    }

    @Override
    public NodeStorage openUnloaded(Path directory, StorageOptions options) {
        DirectoryLock lock = lock(directory);
        return DataDirectory.openUnloaded(
                new DirectoryDisk(directory.toAbsolutePath()), lock, options, SafeFileStore::new);
    }

    @Override
    public HeldDirectory hold(Path directory) {
        rejectRootForOtherUser(directory);
        return new HeldMvDirectory(directory.toAbsolutePath(), lock(directory));
    }

    /** Files that root creates belong to root, so a node that runs as another user could not open them. */
    private static void rejectRootForOtherUser(Path directory) {
        Path lock = directory.resolve(DirectoryLock.FILE_NAME);
        if (!"root".equals(System.getProperty("user.name")) || !Files.exists(lock)) {
            return;
        }
        try {
            String owner = Files.getOwner(lock).getName();
            if (!owner.equals("root")) {
                boolean unnamed = owner.chars().allMatch(Character::isDigit);
                throw new StorageException("The node of " + directory.toAbsolutePath() + " runs as the user " + owner
                        + ". Run this command as the same user, for example "
                        + (unnamed ? "in a container with the image of the node." : "with sudo -u " + owner + "."));
            }
        } catch (IOException e) {
            throw new StorageException("Cannot read the owner of " + lock.toAbsolutePath() + ": " + e, e);
        }
    }

    private static DirectoryLock lock(Path directory) {
        EtcdDirectory.reject(directory);
        try {
            PrivateFiles.createDirectories(directory);
        } catch (IOException e) {
            throw new StorageException(
                    "Cannot create the data directory " + directory.toAbsolutePath() + ": " + e
                            + ". Check that no file has this name, and that this user can write there.",
                    e);
        }
        return DirectoryLock.exclusive(directory);
    }

    @Override
    public OfflineLog openOffline(Path directory) {
        EtcdDirectory.reject(directory);
        // The data that a recovery has moved aside has no lock file, and no node that uses it.
        boolean isKept = Files.exists(directory.resolve(StoreFile.NAME))
                && Files.notExists(directory.resolve(DirectoryLock.FILE_NAME));
        AutoCloseable lock = isKept ? () -> {} : DirectoryLock.shared(directory);
        return DataDirectory.openOffline(new DirectoryDisk(directory.toAbsolutePath()), lock);
    }
}
