package dev.paxoskv.node.server.insight;

import dev.paxoskv.client.internal.wire.Alarm;
import dev.paxoskv.node.statemachine.Authorization;
import org.jspecify.annotations.Nullable;

/**
 * Something that has happened in a cluster.
 *
 * @param millis since 1970
 * @param severity {@code info}, or that of an {@link Alarm}
 * @param text names no key and no user
 */
public record Event(
        long millis,
        String kind,
        String severity,
        String text,
        @Nullable Deletion deletion) {
    static Event info(long millis, String kind, String text) {
        return new Event(millis, kind, "info", text, null);
    }

    static Event of(long millis, Deletion deletion) {
        String text = deletion.firstRevision() == deletion.revision()
                ? "Revision %d deleted %d keys.".formatted(deletion.revision(), deletion.keys())
                : "Revisions %d to %d deleted at least %d keys."
                        .formatted(deletion.firstRevision(), deletion.revision(), deletion.keys());
        return new Event(millis, "deletion", "warning", text, deletion);
    }

    /** Leaves out the names that a user may not know. */
    public Event seenWith(Authorization rights) {
        return deletion == null ? this : new Event(millis, kind, severity, text, deletion.seenWith(rights));
    }
}
