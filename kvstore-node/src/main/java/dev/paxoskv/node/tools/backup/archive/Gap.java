package dev.paxoskv.node.tools.backup.archive;

import dev.paxoskv.node.platform.input.Times;

/**
 * Slots after a window that cannot be restored.
 *
 * @param fromMillis the end of the window before it
 * @param toMillis the start of the window after it; 0 if there is none
 */
public record Gap(long firstSlot, long lastSlot, long fromMillis, long toMillis, Cause cause) {
    /** Why the log is not there. */
    public enum Cause {
        SKIPPED("the members had dropped this part of the log before an archiver read it"),
        PENDING("this part of the log is not archived yet"),
        MISSING("segments of the log are missing");

        private final String text;

        Cause(String text) {
            this.text = text;
        }
    }

    /** Describes the gap for users. */
    public String text() {
        return "from " + Times.local(fromMillis)
                + (toMillis == 0 ? " on" : " to " + Times.local(toMillis)) + " (log index " + firstSlot
                + " to " + lastSlot + "): " + cause.text;
    }
}
