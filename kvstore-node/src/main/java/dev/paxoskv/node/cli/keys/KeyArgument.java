package dev.paxoskv.node.cli.keys;

import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;

/** The argument KEY of a command. */
final class KeyArgument {
    private KeyArgument() {}

    /** Returns the requests for a key. An empty one would select the route of all keys. */
    static KeyCalls.OneKey calls(String key) {
        if (key.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "the key must not be empty");
        }
        return KeyCalls.inPath(Bytes.of(key));
    }
}
