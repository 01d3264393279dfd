package dev.paxoskv.node.simulation.clients;

import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.service.lock.Claim;
import dev.paxoskv.node.server.service.lock.Queues;
import dev.paxoskv.node.simulation.SeededRandom;
import dev.paxoskv.node.simulation.World;
import dev.paxoskv.node.simulation.oracles.LeaseOracle;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.RevokeLease;
import dev.paxoskv.node.statemachine.command.Reply.LeaseReply;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A client that renews a lease and competes for a lock. Sometimes it dies or revokes its lease, and starts again. */
public final class HoldingClient {
    public static final int LONGEST_TTL = 12;

    private static final long SECOND = 1000 * ClientPort.MILLISECOND;
    private static final byte[] LOCK = Operations.bytes("lock");

    private final World world;
    private final LeaseOracle oracle;
    private final Supplier<ClientPort> ports;
    private final SeededRandom dice;
    private final int number;
    private long lease;
    private long ttl;
    private @Nullable Claim claim;
    private boolean locked;
    private boolean busy;
    private boolean stopped;

    /** @param ports supplies the API of a random running member */
    public HoldingClient(World world, LeaseOracle oracle, Supplier<ClientPort> ports, SeededRandom dice, int number) {
        this.world = world;
        this.oracle = oracle;
        this.ports = ports;
        this.dice = dice;
        this.number = number;
    }

    /** Ends the client permanently. */
    public void stop() {
        stopped = true;
        forget();
    }

    /** Whether it has the lock, and its lease cannot have expired. */
    public boolean holdsLock() {
        return locked && world.now() < oracle.promisedUntil(lease);
    }

    public void start() {
        if (stopped) {
            return;
        }
        if (lease == 0) {
            grant();
        } else if (dice.chance(0.01)) {
            forget();
        } else if (dice.chance(0.01)) {
            revoke();
        } else if (!busy) {
            compete();
        }
        world.after(dice.between(1L, 10 * World.TICK), this::start);
    }

    private void forget() {
        lease = 0;
        claim = null;
        locked = false;
        busy = false;
    }

    /** Handles a result in a separate event, because a future would swallow the violation of an oracle. */
    private <T> void when(CompletableFuture<T> result, Consumer<@Nullable T> next) {
        var _ = result.whenComplete((value, _) -> world.after(0, () -> next.accept(value)));
    }

    // the lease

    private void grant() {
        long id = dice.any() >>> 1 | 1;
        long sent = world.now();
        lease = id;
        long life = dice.chance(0.5) ? LONGEST_TTL : dice.between(2, LONGEST_TTL);
        ttl = life;
        busy = true;
        when(ports.get().write(new GrantLease(id, life)), reply -> {
            boolean granted = reply instanceof LeaseReply;
            if (granted) {
                oracle.promised(id, sent + life * SECOND);
            }
            if (lease == id && granted) {
                busy = false;
                renewLater(id);
            } else if (lease == id) {
                forget(); // if the lease exists, it will expire
            }
        });
    }

    /** Renews late sometimes, so that the lease depends on a single renewal. */
    private void renewLater(long id) {
        world.after(dice.between(ttl * SECOND / 4, ttl * SECOND * 3 / 4), () -> {
            if (lease == id) {
                renew(id, ports.get());
                renewLater(id);
            }
        });
    }

    /** Renews its lease at this member and dies: the lease depends on this renewal alone. */
    public void endAfterRenewal(ClientPort port) {
        if (lease != 0) {
            renew(lease, port);
            forget();
        }
    }

    private void renew(long id, ClientPort port) {
        long sent = world.now();
        long life = ttl * SECOND;
        when(port.leases().renew(id), renewed -> {
            if (renewed != null && renewed > 0) {
                oracle.promised(id, sent + life);
            } else if (renewed != null && lease == id) {
                forget();
            }
        });
    }

    private void revoke() {
        oracle.revokes(lease);
        var _ = ports.get().write(new RevokeLease(lease));
        forget();
    }

    // the lock

    private void compete() {
        ClientPort port = ports.get();
        long id = lease;
        Claim own = claim;
        busy = true;
        if (own == null) {
            when(queues(port).join(LOCK, id, new byte[0]), joined -> {
                if (lease == id) {
                    busy = false;
                    claim = joined;
                    lockIf(joined != null && joined.isFirst());
                }
            });
        } else if (locked && dice.chance(0.2)) {
            locked = false;
            claim = null;
            when(queues(port).leave(own), left -> {
                if (left != null) {
                    done(id);
                } else if (lease == id) {
                    forget(); // the command may take effect later, when this lease has a new claim
                }
            });
        } else {
            when(port.read(Consistency.LINEARIZABLE), view -> {
                if (lease == id && view != null) {
                    checkClaim(view, own);
                }
                done(id);
            });
        }
    }

    private static Queues queues(ClientPort port) {
        return new Queues(port, port.watches(), Runnable::run);
    }

    private void checkClaim(ReadView view, Claim own) {
        KeyValue owner = Queues.owner(view, LOCK);
        if (view.get(own.key()) == null) {
            claim = null;
            locked = false;
        } else {
            lockIf(owner != null && Arrays.equals(owner.key(), own.key()));
        }
    }

    private void lockIf(boolean first) {
        if (first && !locked) {
            locked = true;
            if (holdsLock()) {
                oracle.locked(this);
            }
        }
    }

    private void done(long id) {
        if (lease == id) {
            busy = false;
        }
    }

    @Override
    public String toString() {
        return "client " + number;
    }
}
