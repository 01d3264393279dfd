package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.data.peer.PeerIdentify;
import dev.paxoskv.node.data.recovery.AcceptedInvitation;
import dev.paxoskv.node.data.recovery.KeptData;
import dev.paxoskv.node.data.recovery.SavedStanding;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageEngine;
import dev.paxoskv.node.data.storage.StorageEngines;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.paxos.formation.Formation;
import dev.paxoskv.node.paxos.formation.FormationPlan;
import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.formation.Invitation;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configurations;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.standing.Standing;
import dev.paxoskv.node.server.config.NodeConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/**
 * Opens the data directory of a node, and first sets its data aside if a recovered cluster invites the node (protocol,
 * "Invitations"). That happens only at a start, so nothing in memory outlives the old cluster.
 */
final class Rejoin {
    private static final Logger LOG = Logger.getLogger(Rejoin.class);

    /** Enough for the first TLS handshake of a process on a busy machine. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final NodeConfig config;
    private final PeerIdentify identify;
    private final StorageEngine engine;
    private final AcceptedInvitation accepted;
    private final AtomicBoolean ending = new AtomicBoolean();

    Rejoin(NodeConfig config, PeerIdentify identify) {
        this.config = config;
        this.identify = identify;
        engine = StorageEngines.named(config.engine());
        accepted = new AcceptedInvitation(config.dataDirectory(), engine);
    }

    /** The cluster according to the data directory. */
    static Optional<Membership> membership(NodeStorage opened) {
        return opened.genesis()
                .map(genesis -> new Membership(
                        genesis,
                        Configurations.of(genesis, opened.recovered().configurations())
                                .latest()));
    }

    /**
     * Opens the directory without loading its data.
     *
     * @param check throws if the settings do not fit the data, before any is moved
     */
    NodeStorage open(StorageOptions options, Consumer<NodeStorage> check) {
        accepted.resume();
        NodeStorage opened = engine.openUnloaded(config.dataDirectory(), options);
        Optional<Invitation> invitation;
        try {
            check.accept(opened);
            opened.genesis().ifPresent(_ -> accepted.forget());
            invitation = membership(opened).flatMap(own -> ask(opened, own));
        } catch (RuntimeException failure) {
            opened.close();
            throw failure;
        }
        if (invitation.isEmpty()) {
            return opened;
        }
        ClusterId replaced = opened.genesis().orElseThrow().cluster();
        long committed = opened.recovered().chosenUpTo();
        long last = Math.max(committed, opened.log().lastSlot());
        opened.close();
        Path kept = accepted.accept(invitation.get());
        new KeptData(kept.toString(), replaced.toString(), last, KeptData.Role.INVITED).save();
        LOG.warnf(
                "%s joins the recovered cluster at %s. Its data of cluster %s, committed up to log index %d, is kept in %s",
                config.name(), invitation.get().address(), replaced, committed, kept);
        return engine.openUnloaded(config.dataDirectory(), options);
    }

    /** Only a member that is out for good asks, so no other start waits for the network. */
    private Optional<Invitation> ask(NodeStorage opened, Membership own) {
        Standing.State saved = SavedStanding.of(config.dataDirectory(), opened.member());
        boolean isOut = saved.journal().rolledBack()
                || saved.others().rivals().stream().anyMatch(rival -> !rival.isProvisional());
        if (!isOut || isManaged()) {
            return Optional.empty();
        }
        Introduction self =
                Formation.formed(opened.member(), config.formation(), own).introduction();
        CompletableFuture<Optional<Invitation>> first = new CompletableFuture<>();
        CompletableFuture<?>[] answers = own.latest().members().stream()
                .filter(member -> !member.id().equals(self.member()))
                .map(Member::peerAddress)
                .map(address -> identify.ask(address, self.asStranger(), TIMEOUT)
                        .thenAccept(answer -> {
                            Standing standing = new Standing(self.member(), saved, 0, 0);
                            standing.configured(List.of(own.latest()));
                            standing.answered(config.formation(), self, address, answer);
                            if (standing.isInvited(config.formation(), self, address, answer)) {
                                Membership inviter = Objects.requireNonNull(answer.membership());
                                first.complete(Optional.of(
                                        new Invitation(inviter.genesis().cluster(), address)));
                            }
                        }))
                .toArray(CompletableFuture<?>[]::new);
        var _ = CompletableFuture.allOf(answers).whenComplete((_, _) -> first.complete(Optional.empty()));
        return first.join();
    }

    /** The invitation that a directory without a cluster follows. */
    Optional<Invitation> pending() {
        return accepted.pending();
    }

    /** The directory has stored its cluster. */
    void joined() {
        accepted.forget();
    }

    /** Ends a node that is invited while it runs. Its saved exclusion makes the next start ask. */
    void restartFor(String address, Consumer<String> stop) {
        if (!ending.getAndSet(true)) {
            stop.accept(
                    "the recovered cluster at " + address + " expects this node as a member. Start it again with the"
                            + " same options: it then sets its data aside, and joins");
        }
    }

    private boolean isManaged() {
        return config.formation().mode() == FormationPlan.Mode.MANAGED;
    }
}
