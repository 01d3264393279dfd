package dev.paxoskv.node.tools.backup.archive;

/** A backup does not know the state at a point. The message says what it has instead. Another backup may know it. */
public final class UnreachablePointException extends ArchiveException {
    public UnreachablePointException(String message) {
        super(message);
    }
}
