package dev.paxoskv.node.cli.undo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.AuthorColumn;
import dev.paxoskv.node.cli.client.TimeColumn;
import dev.paxoskv.node.undo.Origin;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** When and by whom a key was changed last, after the key in a line of {@code diff} or {@code revert}. */
final class OriginColumns {
    @Mixin
    private TimeColumn times = new TimeColumn();

    @Mixin
    private AuthorColumn authors = new AuthorColumn();

    void showAuthorsByDefault() {
        authors.showByDefault();
    }

    /** Whether a line would show a known origin, given whether that is worth its cost on a terminal. */
    boolean areShown(boolean isUseful) {
        return authors.isShown(isUseful) || times.isShown(isUseful);
    }

    /** Returns the columns, each after a tab. */
    String of(Origin origin) {
        String author = authorOf(origin);
        return (times.isShown(origin.millis() != 0) ? "\t" + TimeColumn.text(timeOf(origin)) : "")
                + (authors.isShown(!author.equals(AuthorColumn.UNKNOWN)) ? "\t" + author : "");
    }

    /** Adds the fields {@code time} and {@code author}, as far as they are known. */
    static ObjectNode addTo(ObjectNode json, Origin origin) {
        Instant time = timeOf(origin);
        if (time != null) {
            json.put("time", time.toString());
        }
        return authorOf(origin).equals(AuthorColumn.UNKNOWN) ? json : json.put("author", authorOf(origin));
    }

    private static String authorOf(Origin origin) {
        return AuthorColumn.of(
                origin.author().user(),
                origin.author().leaseExpired(),
                origin.author().isHidden());
    }

    private static @Nullable Instant timeOf(Origin origin) {
        return origin.millis() == 0 ? null : Instant.ofEpochMilli(origin.millis());
    }
}
