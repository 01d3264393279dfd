package dev.paxoskv.node.archive;

/**
 * The place of a snapshot or an archive cannot be used as asked. The message says why, for users. It is no {@link
 * ArchiveException}, because neither another file nor another attempt can help.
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

    public boolean isOfSetting() {
        return ofSetting;
    }
}
