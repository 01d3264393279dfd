package dev.paxoskv.node.cli.log;

import dev.paxoskv.node.data.codec.MalformedException;
import dev.paxoskv.node.data.codec.OperationCodec;
import dev.paxoskv.node.data.codec.UnknownCommandException;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Stamp;
import dev.paxoskv.node.statemachine.command.OperationText;
import java.time.Instant;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats a log entry as one line of text. */
final class EntryText {
    private EntryText() {}

    static String of(Entry entry) {
        return switch (entry) {
            case Entry.NoOp noOp -> "no-op";
            case Entry.Batch batch ->
                batch.commands().stream().map(EntryText::of).collect(Collectors.joining("; ")) + timeOf(batch.stamp());
            case Entry.Reconfiguration change -> "members " + change.configuration();
            case Entry.Unknown unknown -> "kind " + unknown.kind() + ", unknown to this version";
        };
    }

    private static String timeOf(@Nullable Stamp stamp) {
        return stamp == null ? "" : "; at " + Instant.ofEpochMilli(stamp.millis());
    }

    private static String of(Command command) {
        String number = Long.toHexString(command.session()) + "/" + command.sequence() + " ";
        try {
            return number + OperationText.of(OperationCodec.decode(command.payload()));
        } catch (MalformedException | UnknownCommandException unreadable) {
            return number + "unreadable: " + unreadable.getMessage();
        }
    }
}
