package dev.paxoskv.node.tools.bench;

import org.jspecify.annotations.Nullable;

/** Called once when a request has ended, with null for success, else with a short kind of error without variable parts. */
@FunctionalInterface
interface Completion {
    void done(@Nullable String error);
}
