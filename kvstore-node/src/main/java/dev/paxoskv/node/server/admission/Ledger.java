package dev.paxoskv.node.server.admission;

import dev.paxoskv.node.platform.scope.Scope;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the memory that the clients of a port hold in one direction, and applies back-pressure. Each message has one
 * {@link Claim}, first for its reservation and then for its bytes. A {@link BufferPool} decides whether a claim fits.
 *
 * <p>Reservations wait for the <em>main</em> pool. Bytes that exist without a reservation, such as the first window of a stream,
 * use the <em>spare</em> pool, so that they cannot block the reservations that would free them.
 *
 * <p>After each change, every waiting claim that fits is granted. Those that overtake the first in line must together leave
 * what it needs (backfilling), so it fits at the latest when the claims before it have ended.
 *
 * <p>Thread-safe. It has no thread and does no I/O. The limits for calls bound its queues.
 */
public final class Ledger {
    /** Up to this multiple of a reservation, the real bytes are never refused. JSON needs six for a control character. */
    private static final int TOLERANCE = 8;

    private final BufferPool main;
    private final BufferPool spare;
    private final MemoryWaits waits;

    /** In round-robin order. */
    private final SequencedMap<Lane, SequencedSet<Claim>> queues = new LinkedHashMap<>();

    /** How many claims wait for each size. */
    private final NavigableMap<Long, Integer> wanted = new TreeMap<>();

    /** The true size of the claims of each client. */
    private final Map<Object, Long> held = new HashMap<>();

    private long used;

    /** Changes with the first in line. */
    private long round = 1;

    /** What the claims hold that were granted in this round. */
    private long overtaking;

    /** The claims of a client that are within a factor of two wait in order. */
    private record Lane(Object client, int sizeClass) {}

    /** A client, and the bytes that it holds. */
    public record Holder(String client, long bytes) {}

    /**
     * Creates an empty ledger. The sizes of its pools can change at any time.
     *
     * @param clock the time in nanoseconds, only for statistics
     */
    public Ledger(LongSupplier mainBytes, LongSupplier spareBytes, LongSupplier clock) {
        main = new BufferPool(mainBytes);
        spare = new BufferPool(spareBytes);
        waits = new MemoryWaits(this, clock);
    }

    /** Returns an empty claim, whose reservation ends with a scope at the latest. */
    public Claim claim(Object client, Scope owner) {
        return new Claim(client, owner);
    }

    /** The memory of one message, or of one after the other. It counts its reservation or its bytes, whichever is more. */
    public final class Claim {
        private final Object client;
        private final Scope owner;
        private boolean followsOwner;
        private long reserved;
        private long filled;
        private long assured;
        private BufferPool pool = main;
        private long size;
        private long booked;
        private long grantedIn;
        private long wants;
        private long since;
        private Runnable granted = () -> {};

        private Claim(Object client, Scope owner) {
            this.client = client;
            this.owner = owner;
        }

        /**
         * Replaces the reservation, and returns whether the bytes are free now. Work that has a reservation keeps its place
         * if it needs about as much, or if the spare pool has the rest. Otherwise it waits without one, as all work does
         * while the main pool is overdrawn.
         *
         * @param whenGranted runs after a wait, on the thread that has freed the memory
         */
        public boolean reserve(long bytes, Runnable whenGranted) {
            followOwner();
            return change(() -> {
                dequeue();
                if (owner.hasEnded()) {
                    return false;
                } else if (bytes <= reserved + reserved / 8 && !pool.isOverdrawn() && !main.isOverdrawn()) {
                    grant(pool, bytes);
                } else if (fits(main, bytes)) {
                    grant(main, bytes);
                } else if (reserved > 0 && !main.isOverdrawn() && fits(spare, bytes)) {
                    grant(spare, bytes);
                } else {
                    withdraw();
                    enqueue(bytes, whenGranted);
                }
                return wants == 0;
            });
        }

        /** Replaces the reservation without a wait, for bytes that exist already and that another limit bounds. */
        public void occupy(long bytes) {
            followOwner();
            update(() -> grant(main, owner.hasEnded() ? 0 : bytes));
        }

        /** Ends the reservation or the wait. The bytes for which it was made can still come. */
        public void release() {
            update(() -> {
                reserved = 0;
                book(pool);
            });
        }

        /** Ends a reservation that the client does not use. */
        void revoke() {
            update(this::withdraw);
        }

        /** Moves a reservation out of the way of waiting ones, if half of the spare pool stays free for bytes that cannot wait. */
        void moveToSpare() {
            update(() -> book(spare.used() + size <= spare.limit() / 2 ? spare : pool));
        }

        /** Returns a counter for bytes of this claim, which exist until a scope ends at the latest. */
        public Charge charge(Scope buffer) {
            Charge charge = new Charge(this, buffer);
            buffer.onEnd(charge::clear);
            return charge;
        }

        private void followOwner() {
            if (!followsOwner) {
                followsOwner = true;
                owner.onEnd(this::release);
            }
        }

        private void update(Runnable step) {
            var _ = change(() -> {
                dequeue();
                step.run();
                return true;
            });
        }

        private void withdraw() {
            reserved = 0;
            assured = 0;
            book(fits(spare, filled) ? spare : pool);
        }

        private boolean fill(long bytes) {
            long total = filled + bytes;
            BufferPool next = bytes <= 0 || total <= assured ? pool : poolFor(total);
            if (next != null) {
                filled = total;
                book(next);
            }
            return next != null;
        }

        private @Nullable BufferPool poolFor(long bytes) {
            if (fits(spare, bytes)) {
                return spare;
            }
            return wants == 0 && fits(main, bytes) ? main : null;
        }

        private boolean fits(BufferPool in, long bytes) {
            long replaced = in.equals(pool) ? booked : 0;
            Claim first = firstInLine();
            long counted = counted(in, bytes);
            if (first != null && !equals(first) && in.equals(main)) {
                long beside = main.limit() - main.mostNeededFor(counted(main, first.wants));
                if (!main.admits(client, counted, replaced, beside, overtaking)) {
                    return false;
                }
            }
            return in.admits(client, counted, replaced);
        }

        private void grant(BufferPool from, long bytes) {
            reserved = bytes;
            assured = TOLERANCE * bytes;
            book(from);
        }

        private void book(BufferPool next) {
            long bytes = Math.max(reserved, filled);
            if (bytes == size && next.equals(pool)) {
                return;
            }
            used += bytes - size;
            if (bytes != size) {
                held.merge(client, bytes - size, (a, b) -> a + b == 0 ? null : a + b);
            }
            size = bytes;
            pool.remove(client, booked);
            overtaking -= grantedIn == round ? booked : 0;
            if (booked == 0 || !next.equals(pool)) {
                grantedIn = next.equals(main) && !queues.isEmpty() ? round : 0;
            }
            pool = next;
            booked = counted(pool, bytes);
            pool.add(client, booked);
            overtaking += grantedIn == round ? booked : 0;
        }

        private Lane lane() {
            return new Lane(client, Long.numberOfLeadingZeros(wants));
        }

        private void enqueue(long bytes, Runnable whenGranted) {
            wants = bytes;
            granted = whenGranted;
            since = waits.begun();
            queues.computeIfAbsent(lane(), _ -> new LinkedHashSet<>()).add(this);
            wanted.merge(bytes, 1, Integer::sum);
        }

        private void dequeue() {
            if (wants == 0) {
                return;
            }
            if (equals(firstInLine())) {
                round++;
                overtaking = 0;
            }
            queues.computeIfPresent(lane(), (_, queue) -> queue.remove(this) && queue.isEmpty() ? null : queue);
            wanted.computeIfPresent(wants, (_, claims) -> claims == 1 ? null : claims - 1);
            wants = 0;
            granted = () -> {};
            waits.ended(since);
        }
    }

    /** The bytes of a claim that one buffer holds. */
    public final class Charge {
        private final Claim claim;
        private final Scope buffer;
        private long bytes;

        private Charge(Claim claim, Scope buffer) {
            this.claim = claim;
            this.buffer = buffer;
        }

        /** Sets their number. Returns false, and changes nothing, if more do not fit or the scope has ended. */
        public boolean set(long total) {
            return change(() -> {
                boolean fits = (total == 0 || !buffer.hasEnded()) && claim.fill(total - bytes);
                bytes = fits ? total : bytes;
                return fits;
            });
        }

        public void clear() {
            var _ = set(0);
        }
    }

    /**
     * One message at a time can be larger than half of the main pool. Its rest uses the memory that a node plans for one large
     * response, so every size gets its turn, and none shuts out all others.
     */
    private long counted(BufferPool pool, long bytes) {
        return pool.equals(main) && bytes > 0 ? Math.min(bytes, main.limit() / 2) : bytes;
    }

    private @Nullable Claim firstInLine() {
        return queues.isEmpty() ? null : queues.firstEntry().getValue().getFirst();
    }

    /** Runs a step with the lock, and then tells the claims that it has made room for, without the lock. */
    private boolean change(BooleanSupplier step) {
        boolean result;
        List<Runnable> granted;
        synchronized (this) {
            long before = main.used();
            int waiting = waits.waiting();
            result = step.getAsBoolean();
            boolean frees = main.used() < before || waits.waiting() < waiting;
            granted = frees && !queues.isEmpty() ? grantWaiting() : List.of();
        }
        granted.forEach(Runnable::run);
        return result;
    }

    private List<Runnable> grantWaiting() {
        List<Runnable> granted = new ArrayList<>();
        for (Claim next = nextThatFits(); next != null; next = nextThatFits()) {
            Lane lane = next.lane();
            granted.add(next.granted);
            next.grant(main, next.wants);
            next.dequeue();
            SequencedSet<Claim> rest = queues.get(lane);
            if (rest != null) {
                queues.putLast(lane, rest);
            }
        }
        return granted;
    }

    private @Nullable Claim nextThatFits() {
        for (SequencedSet<Claim> queue : queues.values()) {
            Claim next = queue.getFirst();
            if (next.fits(main, next.wants)) {
                return next;
            } else if (!admits(this, wanted.firstKey())) {
                break; // not even the smallest would fit for a client that holds nothing
            }
        }
        return null;
    }

    /** Whether the main pool has this much for a client. */
    synchronized boolean admits(Object client, long bytes) {
        return main.admits(client, counted(main, bytes), 0);
    }

    synchronized boolean isHeldBy(Object client) {
        return held.containsKey(client);
    }

    /** The sum of the claims that wait. */
    synchronized long wanted() {
        return wanted.entrySet().stream()
                .mapToLong(size -> size.getKey() * size.getValue())
                .sum();
    }

    /** Whether another client waits. */
    synchronized boolean isWantedByOthers(Object client) {
        return queues.keySet().stream().anyMatch(lane -> !lane.client.equals(client));
    }

    /** The size of the main pool. */
    public long limit() {
        return main.limit();
    }

    /** The size of both pools. */
    public long capacity() {
        return main.limit() + spare.limit();
    }

    /** What is left of the main pool; negative if it is overdrawn. */
    synchronized long free() {
        return main.limit() - main.used();
    }

    /** What is left of the spare pool for each client that holds something. */
    synchronized long spareOfEach() {
        return (spare.limit() - spare.used()) / Math.max(1, held.size());
    }

    synchronized boolean lacksSpare() {
        return spare.used() > spare.limit() / 3;
    }

    /** The true size of all claims. */
    public synchronized long used() {
        return used;
    }

    /** The client that holds the most; one without a name if nothing is held. */
    public synchronized Holder largestHolder() {
        return held.entrySet().stream()
                .max(Comparator.comparingLong(Map.Entry::getValue))
                .map(most -> new Holder(most.getKey().toString(), most.getValue()))
                .orElse(new Holder("", 0));
    }

    synchronized boolean hasWaitedSince(long nanos) {
        return queues.values().stream().anyMatch(queue -> queue.getFirst().since - nanos <= 0);
    }

    public MemoryWaits waits() {
        return waits;
    }
}
