package dev.paxoskv.node.server.admission;

import dev.paxoskv.node.platform.scope.Scope;

/** Fills a ledger as other clients would. */
public final class Ledgers {
    private Ledgers() {}

    /** Until a scope ends, every reservation waits. */
    public static void occupy(Ledger ledger, Scope others) {
        ledger.claim("first", others).occupy(ledger.limit() / 2);
        ledger.claim("second", others).occupy(ledger.limit() / 2);
    }

    /** Bytes without a reservation are refused too. */
    public static void exhaust(Ledger ledger, Scope others) {
        occupy(ledger, others);
        long bytes = ledger.limit();
        while (bytes > 0) {
            if (!ledger.claim(new Object(), others).charge(others).set(bytes)) {
                bytes /= 2;
            }
        }
    }
}
