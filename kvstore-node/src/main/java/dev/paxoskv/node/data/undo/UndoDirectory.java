package dev.paxoskv.node.data.undo;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.PrivateFiles;
import dev.paxoskv.node.data.storage.mvstore.disk.DirectoryDisk;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import dev.paxoskv.node.statemachine.command.Permission.Access;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;

/** The directory of the undo history. It is created with each file if it is missing, so a start needs no space for it. */
public final class UndoDirectory implements Disk {
    private final Path data;
    private final Path path;
    private final DirectoryDisk files;

    /** @param data the data directory */
    public UndoDirectory(Path data) {
        this.data = data;
        path = data.resolve(NodeStorage.UNDO_DIRECTORY);
        files = new DirectoryDisk(path);
    }

    @Override
    public SortedSet<String> list() throws IOException {
        return Files.exists(path) ? files.list() : new TreeSet<>();
    }

    @Override
    public File open(String name, Access access) throws IOException {
        if (access == Access.CREATE && !Files.exists(path) && Files.exists(data)) {
            PrivateFiles.createDirectories(path);
            new DirectoryDisk(data).syncDirectory();
        }
        return files.open(name, access);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        files.rename(from, to);
    }

    @Override
    public void delete(String name) throws IOException {
        files.delete(name);
    }

    @Override
    public void syncDirectory() throws IOException {
        files.syncDirectory();
    }

    @Override
    public long freeBytes() throws IOException {
        return files.freeBytes();
    }

    @Override
    public Object identity(String name) throws IOException {
        return files.identity(name);
    }

    @Override
    public String path(String name) {
        return files.path(name);
    }
}
