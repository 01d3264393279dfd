package dev.paxoskv.node.undo;

import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The revisions that a node still has. Its users hold the view while they read.
 *
 * @param ranges answers reads of the view, or throws, for example for a compacted revision
 */
public record History(ReadView view, Function<Range, RangeReply> ranges) {

    /** Returns the revision that last wrote or deleted a key, up to this revision; 0 if none is known. */
    long lastChange(byte[] key, long revision) {
        VersionCursor versions = view.history(key, revision);
        return versions.next() ? versions.info().modRevision() : 0;
    }

    /** Returns the last state of a key that was deleted after one revision and is missing at another one; else null. */
    @Nullable KeyValue beforeDeletion(byte[] key, long older, long newer) {
        VersionCursor versions = view.history(key, newer);
        boolean deleted = versions.next()
                && versions.info().version() == 0
                && versions.info().modRevision() > older;
        return deleted ? view.before(key, versions.info().modRevision()) : null;
    }
}
