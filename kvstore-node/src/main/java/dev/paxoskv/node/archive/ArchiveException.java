package dev.paxoskv.node.archive;

/** An archive that cannot do what was asked. The message says why, for users. */
public sealed class ArchiveException extends RuntimeException permits DamagedFileException {
    public ArchiveException(String message) {
        super(message);
    }

    ArchiveException(String message, Throwable cause) {
        super(message, cause);
    }
}
