package dev.paxoskv.node.tools.backup.archive;

/** One file of an archive cannot be used. Others may take its place. */
public final class DamagedFileException extends ArchiveException {
    public DamagedFileException(String path, String reason) {
        super("cannot use " + path + ": " + reason);
    }
}
