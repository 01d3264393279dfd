package dev.paxoskv.node.undo;

import dev.paxoskv.node.statemachine.command.KeyValue;

/**
 * A key as it once was.
 *
 * @param entry has an empty value if that is erased
 */
public record OldValue(KeyValue entry, boolean isErased) {
    public OldValue erased() {
        return new OldValue(entry.withoutValue(), true);
    }
}
