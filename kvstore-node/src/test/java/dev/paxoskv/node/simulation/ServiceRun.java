package dev.paxoskv.node.simulation;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.server.replica.peers.RenewalBackup;
import dev.paxoskv.node.simulation.clients.ClientPort;
import dev.paxoskv.node.simulation.clients.Clients;
import dev.paxoskv.node.simulation.clients.HoldingClient;
import dev.paxoskv.node.simulation.clients.Operations;
import dev.paxoskv.node.simulation.clients.WatchingClient;
import dev.paxoskv.node.simulation.faults.Tamper;
import dev.paxoskv.node.simulation.oracles.LeaseOracle;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A run with watches, leases and locks, with the real watchers and the real lease keepers. Members crash, pause and are
 * cut off. Then all faults end: every watcher must get all changes, and the leases of ended clients must expire in
 * time.
 */
final class ServiceRun {
    private static final int FAULT_TICKS = 1000;
    private static final int RECOVERY_TICKS = 1000;
    private static final int WATCHERS = 4;
    private static final int HOLDERS = 3;

    /**
     * The maximum number of seconds by which a lease may outlive its TTL: 5 because of leader changes, 3 because of
     * other delays.
     */
    private static final int MAX_EXTRA_SECONDS = 5 + 3;

    private static final long FIRST_NUMBER = 1L << 40;

    /** The number of ticks for which all disks are slow. */
    private static final int SLOW_TICKS = 100;

    /** Within this time a member notices that the log is slow, and answers a renewal without it. */
    private static final int ANSWER_TICKS = 5;

    /** Until then, another member has renewed the leases whose renewals only it remembers. */
    private static final int QUIET_TICKS = 250;

    private final World world;
    private final Clients clients;
    private final SeededRandom dice;
    private final LeaseOracle leases;
    private final SortedMap<Integer, ClientPort> ports = new TreeMap<>();
    private final List<WatchingClient> watchers = new ArrayList<>();
    private final List<HoldingClient> holders = new ArrayList<>();
    private long number = FIRST_NUMBER;
    private boolean calm;

    /** No further fault begins before this time. */
    private long quietUntil;

    private ServiceRun(long seed, boolean keepText) {
        SeededRandom seeded = new SeededRandom(seed);
        Plan plan = Plan.draw(seeded.split()).peaceful();
        int nodes = seeded.chance(0.7) ? 3 : 5;
        Members cast = Members.draw(seeded.split(), nodes, plan.alpha(), Envelope.PROTOCOL_VERSION);
        world = new World(
                cast, plan.tuning(), seeded.split(), keepText ? Integer.MAX_VALUE : Trace.COUNT, Tamper.Factory.NONE);
        world.conditions().calm();
        clients = new Clients(world, seeded.split(), plan);
        dice = seeded.split();
        leases = new LeaseOracle(world);
        for (int i = 0; i < WATCHERS; i++) {
            String prefix = i == 0 ? "k" : i == 1 ? "lock/" : "k" + i;
            watchers.add(new WatchingClient(world, this::anyPort, seeded.split(), prefix));
        }
        for (int i = 1; i <= HOLDERS; i++) {
            holders.add(new HoldingClient(world, leases, this::anyPort, seeded.split(), i));
        }
    }

    /** Runs a seed. Returns the violation that an oracle found; null if there is none. */
    static @Nullable Violation run(long seed) {
        return new ServiceRun(seed, false).run();
    }

    private @Nullable Violation run() {
        try {
            world.nodes().forEach(Node::start);
            openPorts();
            clients.start();
            watchers.forEach(WatchingClient::start);
            holders.forEach(HoldingClient::start);
            planFault();
            writeTwoKeys();
            for (int tick = 0; tick < FAULT_TICKS; tick++) {
                tick();
            }
            recover();
            return null;
        } catch (Violation seen) {
            return seen;
        }
    }

    private void tick() {
        world.runTicks(1);
        openPorts();
        world.nodes().forEach(leases::findEndedLeases);
    }

    // members and their ports

    private void openPorts() {
        for (Node node : world.nodes()) {
            ClientPort port = ports.get(node.index());
            if (node.isRunning() && (port == null || !port.isOpen())) {
                ports.put(
                        node.index(),
                        new ClientPort(world, node, backupOf(node.index()), () -> number++, dice.split()));
            }
        }
    }

    /** Any other member, over the network. Sometimes it remembers nothing, like an older version. */
    private RenewalBackup backupOf(int node) {
        return (leases, renewals) -> {
            if (dice.chance(0.3)) {
                return CompletableFuture.completedFuture(false);
            }
            CompletableFuture<Boolean> remembered = new CompletableFuture<>();
            ClientPort asking = port(node);
            List<Integer> others =
                    ports.keySet().stream().filter(other -> other != node).toList();
            int other = dice.oneOf(others);
            ClientPort asked = port(other);
            world.network()
                    .send(
                            node,
                            other,
                            () -> asked.receive(() -> {
                                boolean answer = asked.leases()
                                        .remember(leases, renewals)
                                        .join();
                                world.network()
                                        .send(other, node, () -> asking.receive(() -> remembered.complete(answer)));
                            }));
            return remembered;
        };
    }

    private ClientPort port(int node) {
        return Objects.requireNonNull(ports.get(node));
    }

    private ClientPort anyPort() {
        List<ClientPort> open =
                ports.values().stream().filter(ClientPort::isOpen).toList();
        return dice.oneOf(open.isEmpty() ? List.copyOf(ports.values()) : open);
    }

    /** Writes two keys in one revision, repeatedly until the faults end. */
    private void writeTwoKeys() {
        if (!calm) {
            byte[] value = Operations.bytes("v" + number);
            List<TxnOperation> puts =
                    List.of(Put.of(Operations.bytes("k/a"), value), Put.of(Operations.bytes("k/b"), value));
            var _ = anyPort().write(new Txn(List.of(), puts, List.of()));
            world.after(dice.between(1L, 40L) * World.TICK, this::writeTwoKeys);
        }
    }

    // faults

    private void planFault() {
        world.after(dice.between(20L, 200L) * World.TICK, () -> {
            if (!calm) {
                if (world.now() >= quietUntil) {
                    fault(dice.oneOf(world.nodes()));
                }
                planFault();
            }
        });
    }

    private void fault(Node node) {
        long length = dice.skewed(5, 200) * World.TICK;
        switch (dice.between(0, 6)) {
            case 0, 1 -> {
                node.crash();
                world.after(length, node::start);
            }
            case 2 -> pause(node, length);
            case 3 -> cutOff(node, length);
            case 4 -> slowDisks();
            case 5 -> {
                node.checkpoint();
                world.after(World.TICK, () -> node.truncate(dice.between(0, 20)));
            }
            default -> {
                long revision = world.oracles().apply().reference().revision() - dice.between(0, 50);
                var _ = anyPort().write(new Compact(Math.max(1, revision)));
            }
        }
    }

    private void pause(Node node, long length) {
        NodeProcess process = node.process();
        if (process != null && !process.isPaused()) {
            process.pause(true);
            world.after(length, () -> process.pause(false));
        }
    }

    private void cutOff(Node node, long length) {
        for (Node other : world.nodes()) {
            if (other != node) {
                world.network().cut(node.index(), other.index());
                world.network().cut(other.index(), node.index());
            }
        }
        world.after(length, world.network()::connectAll);
    }

    /** Slows all disks down, and ends the leader meanwhile: it has answered what is not in the log yet. */
    private void slowDisks() {
        quietUntil = world.now() + QUIET_TICKS * World.TICK;
        world.nodes().forEach(each -> world.conditions().slowDisk(each.index(), true));
        world.after(
                SLOW_TICKS / 2 * World.TICK,
                () -> world.nodes().stream().filter(Node::leads).findFirst().ifPresent(this::endAfterRenewals));
        world.after(SLOW_TICKS * World.TICK, () -> {
            world.nodes().forEach(each -> world.conditions().slowDisk(each.index(), false));
            world.nodes().forEach(Node::start);
        });
    }

    /** The holders renew their leases at this leader for the last time. It ends before the renewals are in the log. */
    private void endAfterRenewals(Node leader) {
        holders.forEach(holder -> holder.endAfterRenewal(port(leader.index())));
        world.after(ANSWER_TICKS * World.TICK, () -> {
            if (!calm) { // without faults, all members run
                leader.crash();
            }
        });
    }

    // the end

    private void recover() {
        calm = true;
        clients.stop();
        holders.forEach(HoldingClient::stop);
        waitFor(
                RECOVERY_TICKS,
                "all members serve",
                () -> world.nodes().stream().allMatch(Node::serves));
        int latest = (HoldingClient.LONGEST_TTL + MAX_EXTRA_SECONDS) * 1000 / 20;
        waitFor(
                latest,
                "leases end in time",
                () -> world.nodes().stream()
                        .allMatch(node ->
                                node.requireProcess().state().view().leases().size() == 0));
        waitFor(RECOVERY_TICKS, "all changes arrive", () -> watchers.stream().allMatch(WatchingClient::isUpToDate));
    }

    private void waitFor(int ticks, String oracle, BooleanSupplier condition) {
        for (int i = 0; i < ticks && !condition.getAsBoolean(); i++) {
            tick();
        }
        Violation.require(condition.getAsBoolean(), oracle, () -> "not within " + ticks + " ticks without faults");
    }
}
