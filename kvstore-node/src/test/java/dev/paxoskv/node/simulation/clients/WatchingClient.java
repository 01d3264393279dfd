package dev.paxoskv.node.simulation.clients;

import dev.paxoskv.node.server.watch.Item;
import dev.paxoskv.node.server.watch.KeyChange;
import dev.paxoskv.node.server.watch.ProgressRequest;
import dev.paxoskv.node.server.watch.WatchOutbox;
import dev.paxoskv.node.server.watch.WatchRequest;
import dev.paxoskv.node.server.watch.Watcher;
import dev.paxoskv.node.simulation.SeededRandom;
import dev.paxoskv.node.simulation.Violation;
import dev.paxoskv.node.simulation.World;
import dev.paxoskv.node.simulation.oracles.ReferenceStore;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client that watches all keys with a prefix, and continues at another member when its own dies. It compares the
 * events with the {@link ReferenceStore}. All changes must arrive, each once, in order, and together with the other changes
 * of its revision.
 */
public final class WatchingClient {
    private final World world;
    private final Supplier<ClientPort> ports;
    private final SeededRandom dice;
    private final String prefix;

    /** The next revision that it expects. */
    private long next = 2;

    private @Nullable ClientPort port;
    private @Nullable WatchOutbox<Void> outbox;
    private @Nullable Watcher watcher;
    private boolean reading;

    /** @param ports supplies the API of a random running member */
    public WatchingClient(World world, Supplier<ClientPort> ports, SeededRandom dice, String prefix) {
        this.world = world;
        this.ports = ports;
        this.dice = dice;
        this.prefix = prefix;
    }

    public void start() {
        if (port == null || !port.isOpen()) {
            connect();
        } else if (dice.chance(0.05) && watcher != null) {
            port.watches().report(new ProgressRequest(List.of(watcher), 1));
        } else if (dice.chance(0.01)) {
            leave();
        }
        world.after(dice.between(1L, 5 * World.TICK), this::start);
    }

    private void connect() {
        ClientPort through = ports.get();
        byte[] from = Operations.bytes(prefix);
        WatchOutbox<Void> opened = through.watches().open(this::readLater);
        port = through;
        outbox = opened;
        WatchRequest request = new WatchRequest(from, Keys.prefixEnd(from), next, true, true, false, false);
        watcher = through.watches().watch(request, opened, 1);
    }

    private void leave() {
        if (port != null && outbox != null && watcher != null) {
            port.watches().cancel(watcher);
            port.watches().close(outbox);
        }
        port = null;
        outbox = null;
        watcher = null;
    }

    /** Schedules a read, sometimes with a long delay. */
    private void readLater() {
        if (!reading) {
            reading = true;
            world.after(dice.chance(0.1) ? dice.between(1L, 100 * World.TICK) : 1, () -> {
                reading = false;
                read();
            });
        }
    }

    private void read() {
        WatchOutbox<Void> from = outbox;
        for (Item<Void> item = from == null ? null : from.take();
                from != null && item != null && Objects.equals(from, outbox);
                item = from.take()) {
            switch (item) {
                case Item.Events<Void> events -> take(events);
                case Item.Progress<Void> progress -> requireNothingMissing(progress.revision());
                case Item.Canceled<Void> canceled -> canceled(canceled);
                case Item.End<Void> _ -> leave();
                case Item.Large<Void> _, Item.Message<Void> _ -> throw new IllegalStateException(item.toString());
            }
        }
    }

    private void canceled(Item.Canceled<Void> canceled) {
        Violation.require(
                canceled.compactRevision() > next,
                "watch canceled",
                () -> this + " is canceled: " + canceled.reason() + " " + canceled.compactRevision());
        next = canceled.compactRevision();
        leave();
    }

    private void take(Item.Events<Void> events) {
        List<KeyChange> changes = new ArrayList<>(events.changes());
        while (!changes.isEmpty()) {
            long revision = changes.getFirst().version().modRevision();
            Violation.require(revision >= next, "watch once", () -> this + " gets revision " + revision + " twice");
            requireNothingMissing(revision - 1);
            SortedSet<String> keys = new TreeSet<>();
            while (!changes.isEmpty() && changes.getFirst().version().modRevision() == revision) {
                keys.add(check(changes.removeFirst()));
            }
            SortedSet<String> all = reference().changedAt(revision, prefix);
            Violation.require(
                    keys.equals(all),
                    "watch whole revisions",
                    () -> this + " gets " + keys + " of revision " + revision + ", which changed " + all);
            next = revision + 1;
        }
    }

    private String check(KeyChange change) {
        String key = Operations.text(change.key());
        String value = change.version().isTombstone()
                ? null
                : Operations.text(change.version().value());
        long revision = change.version().modRevision();
        Violation.require(
                Objects.equals(value, reference().value(key, revision)),
                "watch value is correct",
                () -> this + " gets the event that " + key + " became " + value + " at revision " + revision);
        return key;
    }

    private void requireNothingMissing(long revision) {
        for (long each = next; each <= revision; each++) {
            long missing = each;
            Violation.require(
                    reference().changedAt(each, prefix).isEmpty(),
                    "watch is complete",
                    () -> this + " does not get revision " + missing);
        }
        next = Math.max(next, revision + 1);
    }

    private ReferenceStore reference() {
        return world.oracles().apply().reference();
    }

    /** Whether it has received all changes. */
    public boolean isUpToDate() {
        for (long revision = next; revision <= reference().revision(); revision++) {
            if (!reference().changedAt(revision, prefix).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    @Override
    public String toString() {
        return "the watcher of " + prefix + " at revision " + next;
    }
}
