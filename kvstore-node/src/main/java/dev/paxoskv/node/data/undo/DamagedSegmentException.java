package dev.paxoskv.node.data.undo;

import java.io.IOException;

/** A file of the undo history is not as it was written. */
public final class DamagedSegmentException extends IOException {
    DamagedSegmentException(String path, String how) {
        super(path + " is damaged: " + how);
    }
}
