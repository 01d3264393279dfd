package dev.paxoskv.node.data.undo;

import java.io.IOException;

/** A new segment would be larger than the space for the whole undo history. */
public final class NoRoomException extends IOException {
    NoRoomException() {
        super("the changes are larger than the space for the undo history");
    }
}
