package dev.paxoskv.node.server.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;

/**
 * Real schedulers of three members before a model of the log, in simulated time. The leader syncs one batch at a time, and the
 * cluster then processes the batches in order at a fixed rate. The clocks of the members differ by up to 10 ms.
 */
final class LogModel {
    static final long MILLI = 1_000_000;
    static final long SECOND = 1000 * MILLI;

    private final SplittableRandom random;
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::time).thenComparingLong(Event::number));
    private final List<Member> members = new ArrayList<>();
    private final List<Client> clients = new ArrayList<>();
    private final Queue<Write> atLeader = new ArrayDeque<>();
    private long now;
    private long numbers;
    private boolean syncing;
    private long busyUntil;

    long sync = MILLI;
    long roundTrip = MILLI;
    long costPerSecond = 20_000_000;

    /** Whether a started write fails after the request timeout. The log processes it anyway. */
    boolean timesOut;

    private record Event(long time, long number, Runnable action) {}

    LogModel(long seed) {
        random = new SplittableRandom(seed);
        long epoch = random.nextLong(1L << 60);
        for (int i = 0; i < 3; i++) {
            members.add(new Member(epoch + random.nextLong(10 * MILLI)));
            after(0, members.getLast()::tick);
        }
    }

    /** Lets a member pass on each write at once, as older releases do. */
    void withoutScheduler(int member) {
        members.get(member).schedules = false;
    }

    Client client(int member, int bytes) {
        clients.add(new Client(members.get(member), bytes, FlowId.of(null, "", clients.size())));
        return clients.getLast();
    }

    /** Runs for a time, and leaves the counts of that time in the clients. */
    void run(int seconds) {
        for (Client client : clients) {
            client.latencies.clear();
            client.failed = 0;
        }
        long end = now + seconds * SECOND;
        while (events.element().time <= end) {
            now = events.element().time;
            events.remove().action.run();
        }
    }

    private void after(long nanos, Runnable action) {
        events.add(new Event(now + nanos, numbers++, action));
    }

    private void propose() {
        if (syncing || atLeader.isEmpty()) {
            return;
        }
        List<Write> batch = new ArrayList<>();
        for (long bytes = 0; bytes < 1 << 20 && !atLeader.isEmpty(); bytes += batch.getLast().client.bytes) {
            batch.add(atLeader.remove());
        }
        syncing = true;
        after(random.nextLong(sync / 2, sync * 3 / 2), () -> {
            long cost = batch.stream().mapToLong(write -> write.ticket.cost).sum();
            busyUntil = Math.max(busyUntil, now) + cost * SECOND / costPerSecond;
            after(
                    busyUntil - now + roundTrip * 3 / 2,
                    () -> batch.forEach(write -> write.client.member.leave(write, true)));
            syncing = false;
            propose();
        });
    }

    private final class Member {
        final long offset;
        final Scheduler<Write> scheduler;
        final Lane<Write> lane;
        boolean schedules = true;

        Member(long offset) {
            this.offset = offset;
            scheduler = new Scheduler<>(64 << 20, 2, 5 * SECOND, offset);
            lane = scheduler.lane(Work.WRITES);
        }

        void tick() {
            scheduler.tick(now + offset, write -> write.end(false));
            startNext();
            after(10 * MILLI, this::tick);
        }

        void arrived(Write write) {
            if (!schedules || lane.tryStart(write.ticket.cost, now + offset)) {
                start(write);
            } else {
                lane.add(write.ticket, write.client.flow(), now + offset, rejected -> rejected.end(false));
                startNext();
            }
        }

        void startNext() {
            for (var ticket = lane.next(now + offset); ticket != null; ticket = lane.next(now + offset)) {
                start(ticket.task());
            }
        }

        void start(Write write) {
            assertThat(write.ended).as("a rejected or canceled write starts").isFalse();
            write.started = now + offset;
            if (timesOut) {
                after(5 * SECOND, () -> leave(write, false));
            }
            after(roundTrip / 2, () -> {
                atLeader.add(write);
                propose();
            });
        }

        void leave(Write write, boolean isApplied) {
            if (write.hasLeft) {
                return;
            }
            write.hasLeft = true;
            if (schedules) {
                lane.ended(write.ticket.cost, isApplied ? 0 : Lane.FAILED, write.started, now + offset);
                if (isApplied) {
                    lane.advanced(now + offset);
                }
                startNext();
            }
            write.end(isApplied);
        }
    }

    private final class Write {
        final Client client;
        final long sent = now;
        final Ticket<Write> ticket;
        long started;
        boolean hasStream;
        boolean hasLeft;
        boolean ended;

        Write(Client client) {
            this.client = client;
            ticket = new Ticket<>(this, client, Cost.of(client.bytes, 0), client.bytes, true);
        }

        void end(boolean succeeded) {
            if (!ended) {
                ended = true;
                client.ended(succeeded, now - sent);
                if (hasStream) {
                    client.freeStreams++;
                    after(MILLI / 10, client::sendUnsent);
                }
            }
        }
    }

    final class Client {
        private final Member member;
        private final int bytes;
        private final FlowId flow;
        private final List<Long> latencies = new ArrayList<>();
        private boolean repeats;
        private boolean reconnects;
        private final Queue<Write> unsent = new ArrayDeque<>();
        private int freeStreams = Integer.MAX_VALUE;
        int failed;

        private Client(Member member, int bytes, FlowId flow) {
            this.member = member;
            this.bytes = bytes;
            this.flow = flow;
        }

        /** Uses a new connection for each write, like HTTP/1.1 after a timeout. */
        Client reconnects() {
            reconnects = true;
            return this;
        }

        /** Queues the writes beyond this number itself, like HTTP/2. */
        Client withStreams(int streams) {
            freeStreams = streams;
            return this;
        }

        private FlowId flow() {
            return reconnects ? FlowId.of(null, "", numbers++) : flow;
        }

        private void sendUnsent() {
            while (freeStreams > 0 && !unsent.isEmpty()) {
                Write write = unsent.remove();
                if (!write.ended) {
                    write.hasStream = true;
                    freeStreams--;
                    member.arrived(write);
                }
            }
        }

        /** Keeps this number of writes open. */
        Client floods(int writes) {
            repeats = true;
            for (int i = 0; i < writes; i++) {
                member.arrived(new Write(this));
            }
            return this;
        }

        /** Sends at a rate, whatever the answers, and gives each write up after a timeout. */
        Client sends(int perSecond, long timeout) {
            Write write = new Write(this);
            unsent.add(write);
            sendUnsent();
            after(timeout, () -> {
                member.lane.cancel(write.ticket, now + member.offset);
                write.end(false);
            });
            after(random.nextLong(2 * SECOND / perSecond), () -> sends(perSecond, timeout));
            return this;
        }

        private void ended(boolean succeeded, long nanos) {
            if (succeeded) {
                latencies.add(nanos);
            } else {
                failed++;
            }
            if (repeats) {
                after(MILLI / 10, () -> member.arrived(new Write(this)));
            }
        }

        int done() {
            return latencies.size();
        }

        long p99Millis() {
            return latencies.stream()
                            .sorted()
                            .skip(done() * 99L / 100)
                            .findFirst()
                            .orElseThrow()
                    / MILLI;
        }
    }
}
