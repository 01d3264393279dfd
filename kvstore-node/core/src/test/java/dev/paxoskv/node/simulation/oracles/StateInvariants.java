package dev.paxoskv.node.simulation.oracles;

import static dev.paxoskv.node.simulation.Violation.require;

import dev.paxoskv.node.statemachine.Lease;
import dev.paxoskv.node.statemachine.Quota;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.util.Map;
import java.util.TreeMap;

/** The invariants of a state machine that need its whole state. They are too expensive for the assertions of a node. */
public final class StateInvariants {
    private static final byte[] FIRST_KEY = {};

    private StateInvariants() {}

    /** Checks everything. The view must be the newest one, because leases and quotas have no history. */
    public static void check(ReadView view) {
        checkVersions(view);
        try (ReadView.Hold _ = view.hold()) {
            checkLeases(view);
            view.quotas().stream().filter(Quota::isCounted).forEach(quota -> checkQuota(view, quota));
        }
    }

    /** Checks that the changes since the compaction lead to the current keys. The applier may continue meanwhile. */
    public static void checkVersions(ReadView view) {
        try (ReadView.Hold _ = view.hold()) {
            Map<byte[], Version> changed = replayChanges(view);
            long count = 0;
            for (VersionCursor keys = view.cursor(FIRST_KEY, null); keys.next(); count++) {
                Version current = keys.version();
                Version last = changed.remove(keys.key());
                require(
                        last == null ? current.modRevision() <= view.compactRevision() : last.equals(current),
                        "keys match their history",
                        () -> "a key has " + current + " after the change " + last);
            }
            require(
                    changed.values().stream().allMatch(Version::isTombstone),
                    "keys match their history",
                    () -> "a key is missing that was not deleted");
            require(count == view.size(), "keys are counted", () -> "there are not " + view.size() + " keys");
        }
    }

    /** Returns the last change of each key. */
    private static Map<byte[], Version> replayChanges(ReadView view) {
        Map<byte[], Version> changed = new TreeMap<>(Keys.ORDER);
        Version previous = Version.tombstone(view.compactRevision(), 0);
        VersionCursor changes = view.changes(view.compactRevision() + 1, 0);
        while (changes.next()) {
            Version change = changes.version();
            require(
                    isNextChange(previous, change) && change.modRevision() <= view.revision(),
                    "changes are in order",
                    () -> change + " is out of order at revision " + view.revision());
            Version replaced = changed.put(changes.key(), change);
            require(
                    replaced == null || isNextVersion(replaced, change),
                    "versions are consecutive",
                    () -> change + " replaces " + replaced);
            previous = change;
        }
        return changed;
    }

    private static boolean isNextChange(Version previous, Version next) {
        return next.modRevision() == previous.modRevision()
                ? next.subRevision() == previous.subRevision() + 1
                : next.modRevision() > previous.modRevision() && next.subRevision() == 0;
    }

    private static boolean isNextVersion(Version previous, Version next) {
        if (next.isTombstone()) {
            return !previous.isTombstone();
        }
        long created = previous.isTombstone() ? next.modRevision() : previous.createRevision();
        return next.version() == previous.version() + 1 && next.createRevision() == created;
    }

    private static void checkLeases(ReadView view) {
        Map<byte[], Long> attached = new TreeMap<>(Keys.ORDER);
        for (Lease lease : view.leases().all()) {
            for (byte[] key : lease.keys()) {
                require(
                        attached.put(key, lease.id()) == null,
                        "keys go with their lease",
                        () -> "two leases have one key");
            }
        }
        VersionCursor keys = view.cursor(FIRST_KEY, null);
        while (keys.next()) {
            Long lease = attached.remove(keys.key());
            require(
                    keys.info().lease() == (lease == null ? 0 : lease),
                    "keys go with their lease",
                    () -> keys.info() + " is attached to lease " + lease);
        }
        require(attached.isEmpty(), "keys go with their lease", () -> attached.values() + " have deleted keys");
    }

    private static void checkQuota(ReadView view, Quota quota) {
        long count = 0;
        long bytes = 0;
        VersionCursor keys =
                view.cursor(quota.prefix(), KeyRange.ofPrefix(quota.prefix()).to());
        while (keys.next()) {
            count++;
            bytes += keys.key().length + keys.info().valueBytes();
        }
        require(
                count == quota.keys() && bytes == quota.bytes(),
                "quotas are exact",
                () -> "a prefix does not have " + quota.keys() + " keys with " + quota.bytes() + " bytes");
    }
}
