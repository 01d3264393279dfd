package dev.paxoskv.node.simulation.driver;

import java.util.function.BooleanSupplier;

/** Decides which connections the nodes accept. */
interface Gate {
    Gate OPEN = new Gate() {};

    /** Returns whether the handshake between two running nodes succeeds. */
    default boolean connects(Host from, Host to) {
        return true;
    }

    /** A frame is sent. The result is asked when it arrives, and says whether the receiver takes it. */
    default BooleanSupplier frame(Host from, Host to) {
        return () -> true;
    }
}
