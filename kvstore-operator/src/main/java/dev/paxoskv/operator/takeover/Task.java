package dev.paxoskv.operator.takeover;

import java.util.Locale;

/** The jobs of a takeover. Each runs one command of {@code paxoskv follow}. */
enum Task {
    FOLLOWER,
    REHEARSAL,
    CUTOVER,
    ABORT,
    PROMOTE,
    COMPLETE;

    String component() {
        return name().toLowerCase(Locale.ROOT);
    }

    String job(String cluster) {
        return cluster + "-" + component();
    }
}
