package dev.paxoskv.node.tools.backup.archive;

/** An archive that cannot do what was asked. The message says why, for users. */
public sealed class ArchiveException extends RuntimeException permits DamagedFileException, UnreachablePointException {
    public ArchiveException(String message) {
        super(message);
    }
}
