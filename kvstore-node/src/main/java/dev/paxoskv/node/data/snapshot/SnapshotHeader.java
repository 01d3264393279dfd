package dev.paxoskv.node.data.snapshot;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.statemachine.CapturedState;
import dev.paxoskv.node.statemachine.command.Limits;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The first frame of a snapshot, which describes it.
 *
 * @param format how the versions are listed; a source uses an older format for a reader that needs it
 * @param capture identifies the capture; frames of different captures never match, not even for the same slot
 * @param genesis the genesis of the cluster
 * @param configurations the configuration commands up to {@code slot}, by slot, without the genesis
 * @param slot the last applied slot
 * @param revision the revision of the store
 * @param compactRevision the lowest revision that can be read; 0 for all
 * @param limits {@link Limits#fingerprint()} of the cluster
 * @param takenMillis when it was taken, by the clock of the node; only for information
 * @param liveEntries the number of existing keys
 * @param historyEntries the number of old versions and tombstones
 * @param sessionBytes the length of the session table
 * @param counters {@link CapturedState#counters()}; shared, must not be changed
 */
public record SnapshotHeader(
        SnapshotFormat format,
        long capture,
        Genesis genesis,
        SortedMap<Long, Configuration> configurations,
        long slot,
        long revision,
        long compactRevision,
        long limits,
        long takenMillis,
        long liveEntries,
        long historyEntries,
        long sessionBytes,
        byte[] counters) {

    /** Copies the map. */
    public SnapshotHeader {
        configurations = Collections.unmodifiableSortedMap(new TreeMap<>(configurations));
    }

    /**
     * Returns the header of a captured state.
     *
     * @param state the captured state
     * @param genesis the genesis of the cluster
     * @param configurations the configuration commands up to the state's slot, by slot, without the genesis
     * @param limits the cluster's limits
     * @param capture a random number
     * @param takenMillis the current time in milliseconds since 1970
     */
    public static SnapshotHeader of(
            CapturedState state,
            Genesis genesis,
            SortedMap<Long, Configuration> configurations,
            Limits limits,
            long capture,
            long takenMillis) {
        return new SnapshotHeader(
                SnapshotFormat.NEWEST,
                capture,
                genesis,
                configurations,
                state.appliedSlot(),
                state.revision(),
                state.compactRevision(),
                limits.fingerprint(),
                takenMillis,
                state.view().size(),
                state.view().versionCount() - state.view().size(),
                state.sessionBytes(),
                state.counters());
    }

    /** The cluster's feature level, which a node must support to use the snapshot. */
    public int featureLevel() {
        return latestConfiguration().featureLevel();
    }

    /** Throws a {@link SnapshotException} if this version does not support that level. */
    public void requireSupported() {
        int newest = FeatureLevel.newest().number();
        if (featureLevel() > newest) {
            throw new SnapshotException("the snapshot has feature level " + featureLevel()
                    + ", but this version supports only levels up to " + newest
                    + ". Use the version that wrote the snapshot, or a newer one");
        }
    }

    /** The newest configuration up to the slot. */
    public Configuration latestConfiguration() {
        return configurations.isEmpty()
                ? genesis.configuration()
                : configurations.lastEntry().getValue();
    }
}
