package dev.paxoskv.node.archive;

/** One file of an archive cannot be used. Others may take its place. */
final class DamagedFileException extends ArchiveException {
    private static final long serialVersionUID = 1L;

    DamagedFileException(String path, String reason) {
        super("cannot use " + path + ": " + reason);
    }
}
