package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.formation.Publication;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.ChangeOutcome.Reason;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.server.config.NodeConfig;
import dev.paxoskv.node.server.replica.ClusterAdmin;
import dev.paxoskv.node.server.replica.ClusterView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Asks for the changes of a member's {@link Publication} after a start, until the cluster has made them. It also asks for the
 * newest feature level, because not every release raises it by itself when it leads.
 *
 * <p>An administrator may have listed other client addresses than the node's own, such as those of a proxy. So a node
 * without advertised URLs publishes its addresses only when they differ from those of its last start, which a file keeps.
 */
final class Publisher implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(Publisher.class);
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration PAUSE_FOR_UPGRADE = Duration.ofSeconds(2);
    private static final int QUICK_RAISES = 100;
    private static final int NEWEST_LEVEL = FeatureLevel.newest().number();

    private final ClusterAdmin cluster;
    private final Publication own;
    private final Path file;
    private final boolean replacesListed;
    private final CountDownLatch closed = new CountDownLatch(1);
    private int raises;

    /**
     * Compares the addresses with those of the last start.
     *
     * @param advertises whether the settings say what the cluster must list
     */
    Publisher(ClusterAdmin cluster, Publication own, boolean advertises, Path directory) {
        this.cluster = cluster;
        this.own = own;
        this.file = directory.resolve("client-addresses");
        String last = lastAddresses();
        this.replacesListed = advertises || !(last.isEmpty() || last.equals(addresses()));
    }

    /** Creates the publisher of a node. It does not list the URL that follows from its address. */
    static Publisher of(ClusterAdmin cluster, NodeConfig config, String scheme) {
        ListedPeer line = config.formation().own();
        List<String> urls = config.clientUrls();
        boolean follows = urls.equals(List.of(scheme + "://" + line.grpc()));
        Publication own = new Publication(config.name(), line.http(), line.grpc(), follows ? List.of() : urls);
        return new Publisher(cluster, own, !urls.isEmpty(), config.dataDirectory());
    }

    /**
     * Blocks until the cluster lists what it should, or until {@link #close}.
     *
     * @param durable whether the node has a data directory
     */
    void run(boolean durable) {
        if (durable && lastAddresses().isEmpty()) {
            saveAddresses();
        }
        try {
            for (Duration pause = step(); pause != null; pause = step()) {
                if (closed.await(pause.toNanos(), TimeUnit.NANOSECONDS)) {
                    return;
                }
            }
            if (durable && !lastAddresses().equals(addresses())) {
                saveAddresses();
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    /** Asks for the next change. Returns the pause before the next step; null if nothing is left to do. */
    private @Nullable Duration step() {
        // a node with a session has applied everything that was chosen before its start
        boolean current = cluster.view().node().sessionOpen();
        ClusterView view = cluster.view();
        Member listed = view.configuration()
                .flatMap(each -> each.member(view.node().member()))
                .orElse(null);
        if (!current || listed == null || !listed.isStarted()) {
            return PAUSE;
        }
        boolean isLow = view.featureLevel() < NEWEST_LEVEL;
        if (isLow && change(view, new Change.RaiseFeatures(NEWEST_LEVEL)) instanceof ChangeOutcome.Done) {
            return PAUSE;
        }
        Optional<Change> next = (replacesListed ? own : Publication.of(listed)).next(listed);
        if (next.isEmpty()) {
            return isLow ? pauseForLevel() : null;
        }
        ChangeOutcome outcome = change(view, next.get());
        if (outcome instanceof ChangeOutcome.Rejected(Reason reason, String text)) {
            if (reason == Reason.ALREADY_MEMBER) {
                LOG.warnf("cannot publish the name %s: %s", own.name(), text);
                return null;
            }
            return reason == Reason.FEATURE_LEVEL ? pauseForLevel() : PAUSE;
        }
        return PAUSE;
    }

    /** The members of a new cluster connect within moments, but an upgrade can take days. */
    private Duration pauseForLevel() {
        return raises++ < QUICK_RAISES ? PAUSE : PAUSE_FOR_UPGRADE;
    }

    private ChangeOutcome change(ClusterView view, Change change) {
        return cluster.change(view.epoch(), change)
                .exceptionally(_ -> new ChangeOutcome.Unknown())
                .join();
    }

    private String addresses() {
        return own.http() + " " + own.grpc() + " " + own.clientUrls() + "\n";
    }

    /** Empty if they are unknown. */
    private String lastAddresses() {
        try {
            String text = Files.readString(file);
            return text.endsWith("\n") ? text : "";
        } catch (IOException missing) {
            return "";
        }
    }

    private void saveAddresses() {
        try {
            Files.writeString(file, addresses());
        } catch (IOException failure) {
            LOG.warnf("cannot write %s, so the next start may not publish new client addresses: %s", file, failure);
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
