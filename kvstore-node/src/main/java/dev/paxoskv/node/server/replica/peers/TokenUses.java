package dev.paxoskv.node.server.replica.peers;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * How members tell each other which login tokens are in use, so that a client can move to any of them. A token is named by a
 * digest. Both functions are called on network threads, and must not block.
 *
 * @param own returns the tokens that clients used at this node in the last minute
 * @param heard receives those of another member
 */
public record TokenUses(Supplier<List<Long>> own, Consumer<List<Long>> heard) {
    public static final TokenUses NONE = new TokenUses(List::of, _ -> {});
}
