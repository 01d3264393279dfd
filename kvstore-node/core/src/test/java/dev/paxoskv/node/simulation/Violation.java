package dev.paxoskv.node.simulation;

import java.util.function.Supplier;

/** Reports that an oracle found something that must never happen. */
public final class Violation extends AssertionError {
    /** Stands for the oracle if the product has noticed the violation itself. */
    public static final String ASSERTION = "assertion";

    private static final long serialVersionUID = 1L;

    private final String oracle;

    /**
     * Creates a violation.
     *
     * @param oracle the oracle's short name, the same for every violation of the same kind
     * @param seen what it saw
     */
    public Violation(String oracle, String seen) {
        super(oracle + ": " + seen);
        this.oracle = oracle;
    }

    /**
     * Creates a violation for an exception of the node, such as a failed assertion.
     *
     * @param oracle the oracle's short name
     * @param seen where it happened
     * @param cause what the node threw
     */
    public Violation(String oracle, String seen, Throwable cause) {
        super(oracle + ": " + seen, cause);
        this.oracle = oracle;
    }

    /** Returns {@link #ASSERTION} for a failed {@code assert}, and this oracle for anything else that the product throws. */
    public static String oracleFor(Throwable thrown, String oracle) {
        return thrown.getClass() == AssertionError.class ? ASSERTION : oracle;
    }

    /** The oracle's short name. */
    public String oracle() {
        return oracle;
    }

    /** Throws a violation unless the condition holds. */
    public static void require(boolean holds, String oracle, Supplier<String> seen) {
        if (!holds) {
            throw new Violation(oracle, seen.get());
        }
    }
}
