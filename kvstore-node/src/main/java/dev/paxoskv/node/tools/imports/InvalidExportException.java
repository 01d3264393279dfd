package dev.paxoskv.node.tools.imports;

import java.io.IOException;

/** An export that cannot be imported. The message has the source, the line and the cause. */
public final class InvalidExportException extends IOException {
    InvalidExportException(String message) {
        super(message);
    }
}
