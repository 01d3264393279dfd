package dev.paxoskv.node.platform.scope;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Asks several addresses at once, so that their timeouts do not add up. */
public final class Parallel {
    private static final int MOST = 32;

    private Parallel() {}

    /** Returns the answers in the order of the inputs. */
    public static <T, R> List<R> map(Stream<T> inputs, Function<T, R> question) {
        return inputs.gather(Gatherers.mapConcurrent(MOST, question)).toList();
    }
}
