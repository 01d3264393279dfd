package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.data.undo.UndoDirectory;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Exclusion;
import dev.paxoskv.node.platform.tls.TestCertificates;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.replica.ReplicaOptions;
import dev.paxoskv.node.server.replica.lease.LeaseKeeper;
import dev.paxoskv.node.server.replica.peers.RenewalBackup;
import dev.paxoskv.node.server.replica.space.DataMemory;
import dev.paxoskv.node.server.service.Turns;
import dev.paxoskv.node.server.service.metrics.RequestMetrics;
import dev.paxoskv.node.server.transport.TransportListener.Drop;
import dev.paxoskv.node.server.undo.Surroundings;
import dev.paxoskv.node.server.undo.UndoHistory;
import dev.paxoskv.node.server.undo.UndoOptions;
import dev.paxoskv.node.server.watch.Watches;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Registers every meter of a node, including those that appear only after an event, for the reference of the metrics. */
public final class AllMeters {
    private AllMeters() {}

    public static void register(MeterRegistry registry) {
        NodeMetrics metrics = new NodeMetrics(registry);
        metrics.watch(() -> {
            throw new AssertionError("unexpected read");
        });
        metrics.watchers(new Watches(() -> {
            throw new AssertionError("unexpected watch");
        }));
        metrics.leases(new LeaseKeeper(new LocalKeyValueService(), RenewalBackup.NONE, System::nanoTime));
        metrics.data(new LocalKeyValueService(), () -> new DataMemory(0, 0, 0));
        new FairnessMetrics(registry).follow(new Turns(new LocalKeyValueService(), ReplicaOptions.defaults()));
        IssuerMetrics.register(registry, "issuer", _ -> 0);
        new RequestMetrics(registry).budget("grpc", "calls", () -> 0, () -> 1);
        CertificateMetrics.register(registry, TestCertificates.NODE.node());
        BackupMetrics.register(registry, Instant::now, Instant::now);
        metrics.volume(Path.of("."));
        MemberId peer = new MemberId(2);
        metrics.undo(undoHistory());
        metrics.fellBack("a checkpoint is not whole");
        metrics.damaged(7);
        metrics.stateDamaged("a block is damaged");
        metrics.stateRepaired();
        metrics.fileDamaged("the store file", 4096, false);
        metrics.installed(8);
        metrics.diverged(peer);
        metrics.dropped(peer, Drop.QUEUE_FULL, 1);
        metrics.exclusion(Optional::empty);
        metrics.rejected(Exclusion.Cause.ROLLED_BACK);
        metrics.connected(peer);
        metrics.roundTrip(peer, 1_000);
        LearnerLagTest.observe(new LearnerLag(registry), 0, 1, 1, true);
        new RequestMetrics(registry).recorder("rest", "get").record(RequestMetrics.Outcome.OK, System.nanoTime());
    }

    /** A history that never starts, so it has no files, and asks no member. */
    private static UndoHistory undoHistory() {
        Surroundings around = new Surroundings(
                new MemberId(1),
                () -> null,
                _ -> {},
                () -> {
                    throw new UnsupportedOperationException();
                },
                (_, _) -> new CompletableFuture<>(),
                System::currentTimeMillis,
                System::nanoTime,
                () -> 0);
        return new UndoHistory(
                new UndoDirectory(Path.of("missing")), new ClusterId(1), UndoOptions.OFF, around, Runnable::run);
    }
}
