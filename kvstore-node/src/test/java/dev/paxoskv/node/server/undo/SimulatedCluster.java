package dev.paxoskv.node.server.undo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.peers.PeerReports;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.undo.Comparison;
import dev.paxoskv.node.undo.OldValue;
import dev.paxoskv.node.undo.Origin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Members with one log and one clock, and the model of that log. */
final class SimulatedCluster {
    static final UndoOptions SMALL_RUNS = new UndoOptions(Duration.ofDays(7), Long.MAX_VALUE, 2048);

    record Entry(Operation operation, long millis) {}

    final Random random;
    final List<Entry> log = new ArrayList<>();
    final FullHistory model = new FullHistory();
    final List<SimulatedMember> members = new ArrayList<>();
    long millis = 1_800_000_000_000L;
    long compacted;
    private long nanos;
    private long lastId;

    SimulatedCluster(long seed, int size) {
        this(seed, size, SMALL_RUNS);
    }

    SimulatedCluster(long seed, int size, UndoOptions options) {
        random = new Random(seed);
        for (int i = 0; i < size; i++) {
            add(options);
        }
        log.add(new Entry(new Operation.OpenSession(1, 1), millis));
    }

    SimulatedMember add(UndoOptions options) {
        SimulatedMember member = new SimulatedMember(new MemberId(++lastId), this, options);
        members.add(member);
        member.start();
        return member;
    }

    long nanoTime() {
        return nanos;
    }

    void pass(Duration time) {
        nanos += time.toNanos();
        millis += time.toMillis();
    }

    Configuration configuration() {
        return new Configuration(
                1,
                members.stream()
                        .map(each -> new Member(
                                each.id, "n" + each.id.value(), Member.Role.VOTER, "host:" + each.id.value(), "", ""))
                        .toList(),
                List.of(),
                FeatureLevel.newest().number());
    }

    CompletableFuture<PeerReports.Answer> ask(MemberId id, byte[] question) {
        SimulatedMember member = members.stream()
                .filter(each -> each.id.equals(id) && each.isUp)
                .findFirst()
                .orElse(null);
        if (member == null || member.isOld) {
            return CompletableFuture.completedFuture(
                    member == null ? new PeerReports.Unreachable("down") : new PeerReports.Declined("old"));
        }
        return member.undo
                .answer(question)
                .handle((bytes, failure) ->
                        failure == null ? new PeerReports.Report(bytes) : new PeerReports.Unreachable("failed"));
    }

    /** Makes one revision, in which a value of null deletes its key. */
    void write(@Nullable String user, Map<String, @Nullable String> changes) {
        List<Operation.TxnOperation> operations = new ArrayList<>();
        long revision = model.revision + 1;
        changes.forEach((key, value) -> {
            if (value != null || model.current.containsKey(key)) {
                operations.add(
                        value == null
                                ? Operation.DeleteRange.of(key.getBytes(UTF_8))
                                : Operation.Put.of(key.getBytes(UTF_8), value.getBytes(UTF_8)));
                model.add(new FullHistory.Write(revision, millis, user, key, value));
            }
        });
        add(user, new Operation.Txn(List.of(), operations, List.of()));
    }

    void put(@Nullable String user, String key, String value) {
        write(user, Map.of(key, value));
    }

    void deletePrefix(@Nullable String user, String prefix) {
        long revision = model.revision + 1;
        List.copyOf(model.current.keySet()).stream()
                .filter(key -> key.startsWith(prefix))
                .forEach(key -> model.add(new FullHistory.Write(revision, millis, user, key, null)));
        byte[] start = prefix.getBytes(UTF_8);
        add(user, new Operation.DeleteRange(start, Keys.prefixEnd(start), false));
    }

    private void add(@Nullable String user, Operation operation) {
        log.add(new Entry(
                user == null ? operation : new Operation.OnBehalf(Principal.ofCertificate(user), operation), millis));
    }

    void compact(long revision) {
        if (revision > compacted) {
            compacted = revision;
            add(null, new Operation.Compact(revision));
        }
    }

    /** Erases as the service does, and returns the members that have not stored it. */
    List<String> erase(SimulatedMember at, String prefix) {
        List<String> pending = at.undo
                .erase(KeyRange.ofPrefix(prefix.getBytes(UTF_8)), model.revision)
                .join();
        model.erase(prefix);
        compact(model.revision);
        return pending;
    }

    /** Lets the members that are up do all that is due, and free all that they may. */
    void settle() {
        for (int round = 0; round < 3; round++) {
            for (SimulatedMember member : members) {
                for (boolean more = member.isUp; more; ) {
                    member.apply(Integer.MAX_VALUE);
                    more = member.step();
                }
                if (member.isUp) {
                    member.apply(0);
                    member.checkpoint();
                }
            }
            pass(Duration.ofSeconds(11));
        }
    }

    /** Compacts everything, so that only the undo history has it. */
    void compactAndSettle() {
        compact(model.revision);
        settle();
    }

    static String origin(Origin origin) {
        return origin.revision() + " " + origin.millis() + " " + origin.author().user();
    }

    static @Nullable String text(@Nullable OldValue old) {
        return old == null ? null : old.isErased() ? "erased" + text(old.entry()) : text(old.entry());
    }

    static @Nullable String text(@Nullable KeyValue entry) {
        return entry == null ? null : new String(entry.value(), UTF_8);
    }

    static List<String> plan(SimulatedMember member, Comparison plan, int limit) {
        List<String> lines = new ArrayList<>();
        for (Comparison rest = plan; rest != null; ) {
            Comparison.Page page = rest.page(member.history(), limit);
            assertThat(page.differences().size()).isLessThanOrEqualTo(limit);
            page.differences()
                    .forEach(each -> lines.add(new String(each.key(), UTF_8) + " "
                            + (each.isErased() ? "erased" : text(each.before()) + ">" + text(each.after())) + " "
                            + each.superseded() + " " + origin(each.origin())));
            rest = page.rest();
        }
        return lines;
    }
}
