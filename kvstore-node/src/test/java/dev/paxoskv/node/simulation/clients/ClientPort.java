package dev.paxoskv.node.simulation.clients;

import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.session.SessionEffect;
import dev.paxoskv.node.paxos.session.SessionInput;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.replica.lease.LeaseKeeper;
import dev.paxoskv.node.server.replica.lease.Timer;
import dev.paxoskv.node.server.replica.peers.RenewalBackup;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.server.replica.space.SpaceStatus;
import dev.paxoskv.node.server.watch.SteppedWatches;
import dev.paxoskv.node.server.watch.Watches;
import dev.paxoskv.node.simulation.Node;
import dev.paxoskv.node.simulation.NodeProcess;
import dev.paxoskv.node.simulation.ReplicaState;
import dev.paxoskv.node.simulation.SeededRandom;
import dev.paxoskv.node.simulation.World;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * The API of a process for its clients: the store with the real watchers and the real lease keeper, in virtual time.
 * While the process is paused, nothing in it runs.
 */
public final class ClientPort implements ReplicatedStore {
    /** A millisecond in virtual time: a tick is 20 ms. */
    public static final long MILLISECOND = World.TICK / 20;

    private static final long NANOS = 1_000_000 / MILLISECOND;
    private static final int DEADLINE_TICKS = 100;

    private final World world;
    private final Node node;
    private final NodeProcess process;
    private final LongSupplier numbers;
    private final SeededRandom dice;
    private final Watches watches;
    private final LeaseKeeper leases;

    /**
     * Creates the API of the process that currently runs on a node.
     *
     * @param backup another member, which remembers renewals
     * @param numbers supplies a unique number for each request
     */
    public ClientPort(World world, Node node, RenewalBackup backup, LongSupplier numbers, SeededRandom dice) {
        this.world = world;
        this.node = node;
        this.numbers = numbers;
        this.dice = dice;
        process = node.requireProcess();
        watches = new Watches(() -> process.state().view());
        leases = new LeaseKeeper(this, backup, () -> world.now() * NANOS, new VirtualTimer());
        leases.start();
        stepWatches();
    }

    /** Whether the process still runs. */
    public boolean isOpen() {
        return process.equals(node.process());
    }

    Watches watches() {
        return watches;
    }

    public LeaseKeeper leases() {
        return leases;
    }

    /** Runs a task as soon as the process is not paused; never if it ends before. */
    public void receive(Runnable task) {
        new VirtualTimer().after(0, task);
    }

    private void stepWatches() {
        new VirtualTimer().after(dice.between(1, 40), () -> {
            SteppedWatches.step(watches);
            stepWatches();
        });
    }

    private final class VirtualTimer implements Timer {
        @Override
        public void after(long millis, Runnable task) {
            world.after(millis * MILLISECOND, () -> {
                if (isOpen() && process.isPaused()) {
                    after(1, task);
                } else if (isOpen()) {
                    task.run();
                }
            });
        }

        @Override
        public void close() {}
    }

    @Override
    public CompletableFuture<Reply> write(Operation operation) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        Waiting waiting = new Waiting(reply, new CompletableFuture<>());
        if (isOpen()) {
            long number = numbers.getAsLong();
            byte[] payload = world.operations().payload(number, operation);
            process.write(List.of(new SessionInput.Write(number, payload, DEADLINE_TICKS)), List.of(waiting));
        } else {
            waiting.broken();
        }
        return reply;
    }

    @Override
    public AuthState auth() {
        return process.state().view().auth();
    }

    /** Ignores the reader, because the simulated clients have no users. */
    @Override
    public CompletableFuture<ReadView> read(Consistency consistency, Principal reader) {
        CompletableFuture<ReadView> view = new CompletableFuture<>();
        Waiting waiting = new Waiting(new CompletableFuture<>(), view);
        if (!isOpen()) {
            waiting.broken();
        } else if (consistency == Consistency.STALE) {
            view.complete(process.state().view());
        } else {
            process.read(new SessionInput.Read(numbers.getAsLong(), DEADLINE_TICKS), waiting);
        }
        return view;
    }

    @Override
    public NodeStatus status() {
        return new NodeStatus(
                NodeStatus.State.SERVING,
                "",
                node.id(),
                node.name(),
                Optional.empty(),
                process.role(),
                process.status().leader(),
                Ballot.ZERO,
                0,
                0,
                0,
                List.of(),
                process.isSessionOpen(),
                0,
                0,
                0,
                SpaceStatus.UNLIMITED);
    }

    /** A request that ends with a reply, a state or a failure. */
    private record Waiting(CompletableFuture<Reply> reply, CompletableFuture<ReadView> view)
            implements NodeProcess.Requester {
        @Override
        public void settled(SessionEffect.WriteOutcome<Reply> outcome) {
            switch (outcome) {
                case SessionEffect.WriteOutcome.Done<Reply>(Reply done) -> reply.complete(done);
                case SessionEffect.WriteOutcome.NotDone<Reply> _ -> fail(RequestException.Kind.NO_LEADER);
                case SessionEffect.WriteOutcome.Unknown<Reply> _ -> fail(RequestException.Kind.UNKNOWN);
            }
        }

        @Override
        public void readable(ReplicaState state) {
            view.complete(state.view());
        }

        @Override
        public void unreadable() {
            fail(RequestException.Kind.NO_LEADER);
        }

        @Override
        public void broken() {
            fail(RequestException.Kind.UNKNOWN);
        }

        private void fail(RequestException.Kind kind) {
            reply.completeExceptionally(new RequestException(kind, "simulated"));
            view.completeExceptionally(new RequestException(kind, "simulated"));
        }
    }
}
