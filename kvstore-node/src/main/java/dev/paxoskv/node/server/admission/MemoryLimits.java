package dev.paxoskv.node.server.admission;

import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.platform.scope.Budget;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.replica.request.Limit;
import dev.paxoskv.node.server.replica.request.RequestException;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The memory limits for the requests and responses of a port.
 *
 * @param requests memory of the requests, from their first byte until they have their turn
 * @param arrival the time in which a request has to arrive
 * @param answers memory of the answers that clients have not read
 * @param decoded memory of the objects that requests have become, while no queue counts them
 */
public record MemoryLimits(Ledger requests, Duration arrival, UnreadAnswers answers, Budget decoded) {
    /** The time in which a request has to arrive at a node. */
    public static final Duration ARRIVAL = Duration.ofMinutes(1);

    /** Beside a JSON body, its parser holds the text, a growing buffer for a string, and that string. */
    private static final int COPIES_OF_JSON = 4;

    private static final Budget DECODED_OF_PROCESS =
            new Budget(MemoryPlan.ofProcess().decodedBytes());

    /** Limits whose port shares the memory for decoded requests with the other ports. */
    public MemoryLimits(Ledger requests, Duration arrival, UnreadAnswers answers) {
        this(requests, arrival, answers, DECODED_OF_PROCESS);
    }

    /** @param requestBytes the size of each pool, because clients send much before they can be stopped */
    public MemoryLimits(LongSupplier requestBytes, Duration arrival, UnreadAnswers answers) {
        this(new Ledger(requestBytes, requestBytes, System::nanoTime), arrival, answers);
    }

    /** The limits of a node, for one port. Of the requests, the plan counts the decoded ones with its queues. */
    public static MemoryLimits ofPort() {
        return new MemoryLimits(() -> MemoryPlan.ofProcess().requestBytes() * 3 / 4, ARRIVAL, new UnreadAnswers());
    }

    /**
     * Runs the parser of a JSON body, and counts its memory meanwhile, because each event loop can run one.
     *
     * @throws RequestException if that does not fit
     */
    public <T> T parseJson(byte[] body, Function<byte[], T> parser) {
        if (body.length <= CallMemory.SMALL_REQUEST) {
            return parser.apply(body);
        }
        Scope parsing = new Scope();
        if (!parsing.take(decoded, Math.min(COPIES_OF_JSON * MemoryPlan.heapOfArray(body.length), decoded.limit()))) {
            throw Limit.REQUEST_BYTES.rejection();
        }
        try {
            return parser.apply(body);
        } finally {
            parsing.end();
        }
    }

    /** The limit for an answer that is converted to JSON as a whole. */
    public static int forJson() {
        return MemoryPlan.ofProcess().jsonBytes();
    }
}
