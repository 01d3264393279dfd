package dev.paxoskv.node.cluster.ledger;

import dev.paxoskv.node.cluster.ledger.KeyHistory.Acknowledged;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Compares the responses to all clients with the data of each node. All clients must have stopped, and all nodes must be
 * caught up. Violations go to the ledger. Not thread-safe.
 */
public final class Verdict {
    /** The number of earlier revisions at which all data of the nodes is compared. */
    private static final int SAMPLES = 20;

    private final Ledger ledger;
    private final List<? extends Contents> nodes;
    private final long revision;

    /** The data of one node. */
    interface Contents {
        /** All keys at a revision, in key order. */
        List<Stored> at(long revision);

        /** One key at a revision. */
        Optional<Stored> at(String key, long revision);
    }

    /**
     * Creates a check.
     *
     * @param revision the current revision of all nodes
     */
    public Verdict(Ledger ledger, List<? extends Contents> nodes, long revision) {
        this.ledger = ledger;
        this.nodes = nodes;
        this.revision = revision;
    }

    public void judge() {
        checkUniqueRevisions();
        checkNumberOfWrites();
        compareNodes();
        List<Stored> stored = nodes.getFirst().at(revision);
        Map<String, Stored> byKey = stored.stream().collect(Collectors.toMap(Stored::key, Function.identity()));
        for (KeyHistory key : ledger.keys()) {
            checkLastWrite(key, Optional.ofNullable(byKey.remove(key.key())));
            checkAcknowledgedWrites(key);
            checkRejectedWrites(key);
        }
        byKey.keySet().forEach(stray -> ledger.violation("there is a key that no client wrote: " + stray));
    }

    /** A token is the revision of its write, so this checks tokens and puts. */
    private void checkUniqueRevisions() {
        Map<Long, String> owners = new HashMap<>();
        for (KeyHistory key : ledger.keys()) {
            for (Acknowledged write : key.acknowledged()) {
                String owner = key.key() + "=" + write.number();
                String other = owners.put(write.revision(), owner);
                if (other != null) {
                    ledger.violation("revision " + write.revision() + " was granted to " + other + " and to " + owner);
                }
            }
        }
    }

    private void checkNumberOfWrites() {
        long acknowledged = ledger.keys().stream()
                .mapToLong(key -> key.acknowledged().size())
                .sum();
        long unknown = ledger.keys().stream().mapToLong(KeyHistory::unknowns).sum();
        // an empty store is at revision 1
        long done = revision - 1;
        if (done < acknowledged || done > acknowledged + unknown) {
            ledger.violation("the store counts " + done + " writes; " + acknowledged + " were acknowledged and "
                    + unknown + " are unknown");
        }
    }

    private void compareNodes() {
        long step = Math.max(1, revision / SAMPLES);
        List<Long> revisions = new ArrayList<>();
        for (long sample = revision; sample >= 1; sample -= step) {
            revisions.add(sample);
        }
        for (long sample : revisions) {
            List<Stored> first = nodes.getFirst().at(sample);
            for (int i = 1; i < nodes.size(); i++) {
                List<Stored> other = nodes.get(i).at(sample);
                if (!first.equals(other)) {
                    ledger.violation(
                            "nodes 0 and " + i + " differ at revision " + sample + ": " + first + " and " + other);
                }
            }
        }
    }

    private void checkLastWrite(KeyHistory key, Optional<Stored> stored) {
        Optional<Acknowledged> last = key.acknowledged().isEmpty()
                ? Optional.empty()
                : Optional.of(key.acknowledged().getLast());
        long number = stored.map(Stored::number).orElse(0L);
        if (number < last.map(Acknowledged::number).orElse(0L)) {
            ledger.violation(key.key() + " is " + number + " at the end, after " + last.get() + " was acknowledged");
        }
        if (number > key.last() || key.wasRejected(number)) {
            ledger.violation(key.key() + " is " + number + " at the end, which was rejected or never sent");
        }
        stored.ifPresent(there -> checkVersion(key, there));
    }

    /** The version of a key counts its writes. */
    private void checkVersion(KeyHistory key, Stored stored) {
        int acknowledged = key.acknowledged().size();
        if (stored.version() < acknowledged || stored.version() > acknowledged + key.unknowns()) {
            ledger.violation(key.key() + " was written " + stored.version() + " times; " + acknowledged
                    + " writes were acknowledged and " + key.unknowns() + " are unknown");
        }
    }

    /** Checks each write on one node only, because {@link #compareNodes} compares the nodes. */
    private void checkAcknowledgedWrites(KeyHistory key) {
        for (Acknowledged write : key.acknowledged()) {
            Contents node = nodes.get((int) (write.revision() % nodes.size()));
            Optional<Stored> there = node.at(key.key(), write.revision());
            boolean same = there.filter(
                            stored -> stored.number() == write.number() && stored.modRevision() == write.revision())
                    .isPresent();
            if (!same) {
                ledger.violation(key.key() + " was acknowledged as " + write + ", and there is " + there);
            }
        }
    }

    private void checkRejectedWrites(KeyHistory key) {
        key.seen().stream()
                .filter(key::wasRejected)
                .forEach(number -> ledger.violation(key.key() + "=" + number + " was rejected, but a client read it"));
    }
}
