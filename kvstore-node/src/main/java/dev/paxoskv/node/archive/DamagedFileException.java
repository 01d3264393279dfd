package dev.paxoskv.node.archive;

/** One file of an archive cannot be used. Others may take its place. */
final class DamagedFileException extends ArchiveException {
    DamagedFileException(String path, String reason) {
        super("cannot use " + path + ": " + reason);
    }
}
