package dev.paxoskv.node.data.undo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;

/** A segment could not be read, because it is damaged or was deleted meanwhile. */
public final class UnreadableSegmentException extends UncheckedIOException {
    private final transient SegmentFile file;

    UnreadableSegmentException(SegmentFile file, IOException cause) {
        super(String.valueOf(cause.getMessage()), cause);
        this.file = file;
    }

    /** Whether the file is gone or damaged. A lack of file descriptors, for example, passes. */
    public boolean isLost() {
        return isLoss(Objects.requireNonNull(getCause()));
    }

    static boolean isLoss(IOException failure) {
        return failure instanceof NoSuchFileException
                || !(failure instanceof FileSystemException || failure instanceof ClosedChannelException);
    }

    public SegmentFile file() {
        return file;
    }
}
