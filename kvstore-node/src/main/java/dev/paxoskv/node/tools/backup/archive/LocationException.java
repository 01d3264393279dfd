package dev.paxoskv.node.tools.backup.archive;

import dev.paxoskv.node.platform.input.Causes;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The place of a snapshot, an archive or temporary files cannot be used as asked. The message says why, for users. It is no
 * {@link ArchiveException}, because neither another file nor another attempt can help.
 */
public final class LocationException extends RuntimeException {
    private final boolean ofSetting;

    public LocationException(String message) {
        this(message, false);
    }

    private LocationException(String message, boolean ofSetting) {
        super(message, null, false, false);
        this.ofSetting = ofSetting;
    }

    /** The failure for an invalid variable or profile. */
    public static LocationException ofSetting(String message) {
        return new LocationException(message, true);
    }

    /** The failure for a work directory that is full, read-only or otherwise unusable. */
    public static LocationException ofWorkDirectory(Path directory, IOException cause) {
        return new LocationException("cannot use temporary files in " + directory + ": " + Causes.of(cause)
                + "; choose another directory with --work-dir");
    }

    public boolean isOfSetting() {
        return ofSetting;
    }
}
