package dev.paxoskv.node.simulation.clients;

import dev.paxoskv.node.paxos.session.SessionEffect;
import dev.paxoskv.node.paxos.session.SessionInput;
import dev.paxoskv.node.simulation.NodeProcess;
import dev.paxoskv.node.simulation.ReplicaState;
import dev.paxoskv.node.simulation.SeededRandom;
import dev.paxoskv.node.simulation.Violation;
import dev.paxoskv.node.simulation.World;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.OpenClientSession;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.RevokeLease;
import dev.paxoskv.node.statemachine.command.Operation.SessionWrite;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.Failure;
import dev.paxoskv.node.statemachine.command.Reply.LeaseReply;
import dev.paxoskv.node.statemachine.command.Reply.StoredReply;
import dev.paxoskv.node.statemachine.command.RequestDigest;
import dev.paxoskv.node.statemachine.command.RequestId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A client that sends each write of its session to random nodes until it has a result. Responses get lost, attempts arrive late,
 * and the session's lease is revoked and granted again. Each value is unique, so the history shows how often it was written.
 */
public final class RetryingClient {
    private static final String KEY = "retried";
    private static final int CONCURRENT_WRITES = 4;

    private final World world;
    private final SeededRandom dice;
    private final int deadlineTicks;
    private final List<Write> writes = new ArrayList<>();
    private final TreeSet<Long> unfinished = new TreeSet<>();
    private final TreeSet<Long> revoked = new TreeSet<>();

    /** Above the numbers of all other clients. */
    private long numbers = 1L << 50;

    private long session;
    private int repeated;
    private boolean stopped;

    private record Write(long session, long sequence, TreeSet<Long> acknowledged) {
        String value() {
            return "write " + sequence;
        }
    }

    public RetryingClient(World world, SeededRandom dice, int deadlineTicks) {
        this.world = world;
        this.dice = dice;
        this.deadlineTicks = deadlineTicks;
    }

    /** Acts until it is stopped. */
    public void run() {
        if (stopped) {
            return;
        }
        if (session == 0) {
            open();
        } else if (dice.chance(0.01)) {
            long id = session;
            revoked.add(id);
            send(new RevokeLease(id), _ -> world.after(1, () -> send(new GrantLease(id, 60), _ -> {})));
        } else if (unfinished.size() < CONCURRENT_WRITES) {
            Write write = new Write(session, writes.size(), new TreeSet<>());
            writes.add(write);
            unfinished.add(write.sequence());
            attempt(write);
        }
        world.after(dice.between(1L, 4 * World.TICK), this::run);
    }

    public void stop() {
        stopped = true;
    }

    /** The number of answers that had the result of an earlier attempt. */
    public int repeated() {
        return repeated;
    }

    private void open() {
        long id = ++numbers;
        send(new OpenClientSession(new GrantLease(id, 60)), reply -> {
            if (session == 0 && reply instanceof LeaseReply) {
                session = id;
            }
        });
    }

    private void attempt(Write write) {
        if (stopped || !unfinished.contains(write.sequence())) {
            return;
        }
        Put put = Put.of(Operations.bytes(KEY), Operations.bytes(write.value()));
        RequestId id = new RequestId(write.session(), write.sequence(), unfinished.first());
        Operation command = new SessionWrite(id, RequestDigest.of(put).value(), null, put);
        long delay = dice.chance(0.2) ? dice.between(1L, 80 * World.TICK) : 1;
        world.after(delay, () -> send(command, reply -> answered(write, reply)));
        world.after(dice.between(World.TICK, 15 * World.TICK), () -> attempt(write));
    }

    private void answered(Write write, Reply reply) {
        if (reply instanceof StoredReply stored) {
            write.acknowledged().add(stored.result().revision());
            repeated += stored.repeated() ? 1 : 0;
        } else if (((Failure) reply).code() == ErrorCode.SESSION_ENDED && revoked.contains(write.session())) {
            session = session == write.session() ? 0 : session;
        } else {
            Violation.require(
                    !unfinished.contains(write.sequence()), "retry gets its result", () -> write + ": " + reply);
        }
        unfinished.remove(write.sequence());
    }

    /** Checks that each write is in the history at most once, and at the revision of all its answers. */
    public void check() {
        for (Write write : writes) {
            List<Long> revisions = world.oracles().apply().reference().revisionsOf(KEY, write.value());
            Violation.require(
                    revisions.size() <= 1 && revisions.containsAll(write.acknowledged()),
                    "retried write takes effect once",
                    () -> write + " has the revisions " + revisions);
        }
    }

    private void send(Operation operation, Consumer<Reply> answered) {
        NodeProcess process = dice.oneOf(world.nodes()).process();
        if (process != null && !stopped) {
            long number = ++numbers;
            byte[] payload = world.operations().payload(number, operation);
            process.write(
                    List.of(new SessionInput.Write(number, payload, deadlineTicks)),
                    List.of(new Response(dice.chance(0.3) ? _ -> {} : answered)));
        }
    }

    /** Passes on only replies of the log: the client retries after everything else. */
    private record Response(Consumer<Reply> answered) implements NodeProcess.Requester {
        @Override
        public void settled(SessionEffect.WriteOutcome<Reply> outcome) {
            if (outcome instanceof SessionEffect.WriteOutcome.Done<Reply>(Reply reply)) {
                answered.accept(reply);
            }
        }

        @Override
        public void readable(ReplicaState state) {}

        @Override
        public void unreadable() {}

        @Override
        public void broken() {}
    }
}
