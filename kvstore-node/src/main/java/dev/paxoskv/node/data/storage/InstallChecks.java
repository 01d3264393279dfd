package dev.paxoskv.node.data.storage;

import dev.paxoskv.node.paxos.model.Configuration;
import java.util.SortedMap;

/** The checks that all engines make before an installed state replaces the current one. */
public final class InstallChecks {
    private InstallChecks() {}

    /**
     * Checks the arguments of {@link StateInstall#complete}.
     *
     * @param present the last slot of the current state
     * @param slot the last slot of the new state
     * @param configurations the configuration commands of the new state
     * @throws IllegalArgumentException if the new state is older, or a configuration does not belong to it
     */
    public static void check(long present, long slot, SortedMap<Long, Configuration> configurations) {
        if (slot < present) {
            throw new IllegalArgumentException(
                    "the current state has applied index " + present + ", but the new one has only " + slot);
        }
        if (!configurations.isEmpty() && configurations.lastKey() > slot) {
            throw new IllegalArgumentException("the configuration at log index " + configurations.lastKey()
                    + " does not belong to a state with applied index " + slot);
        }
    }
}
