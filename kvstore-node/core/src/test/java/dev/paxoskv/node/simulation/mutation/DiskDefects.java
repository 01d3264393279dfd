package dev.paxoskv.node.simulation.mutation;

import dev.paxoskv.node.paxos.Effect;
import dev.paxoskv.node.paxos.Input;
import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.paxos.session.SessionEffect;
import dev.paxoskv.node.paxos.session.SessionInput;
import dev.paxoskv.node.simulation.faults.Tamper;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Defects of durability: messages leave before their records are synced, or a restart loses records. */
final class DiskDefects {
    private DiskDefects() {}

    /** Sends messages of one kind before the records that they depend on are durable. */
    static final class LeavesEarly extends Rewrite {
        private final Predicate<Envelope> which;

        LeavesEarly(Predicate<Envelope> which) {
            this.which = which;
        }

        static LeavesEarly promises() {
            return new LeavesEarly(envelope -> envelope.message() instanceof Message.Promise
                    && !envelope.from().equals(envelope.to()));
        }

        static LeavesEarly ownPromises() {
            return new LeavesEarly(envelope -> envelope.message() instanceof Message.Promise
                    && envelope.from().equals(envelope.to()));
        }

        static LeavesEarly votes() {
            return new LeavesEarly(envelope -> envelope.message() instanceof Message.Accepted
                    && !envelope.from().equals(envelope.to()));
        }

        static LeavesEarly ownVotes() {
            return new LeavesEarly(envelope -> envelope.message() instanceof Message.Accepted
                    && envelope.from().equals(envelope.to()));
        }

        @Override
        List<Effect> done(Effect effect) {
            if (!(effect instanceof Effect.Persist persist)) {
                return List.of(effect);
            }
            List<Effect> effects = new ArrayList<>();
            persist.sendAfterSync().stream().filter(which).forEach(early -> effects.add(new Effect.Send(early)));
            effects.add(new Effect.Persist(
                    persist.id(),
                    persist.records(),
                    persist.sendAfterSync().stream().filter(which.negate()).toList()));
            return List.copyOf(effects);
        }
    }

    /** Reports records of one kind as durable without writing them. */
    record NotWritten(Predicate<LogRecord> which) implements Tamper {
        static NotWritten promises() {
            return new NotWritten(record -> record instanceof LogRecord.Promised);
        }

        static NotWritten accepts() {
            return new NotWritten(record -> record instanceof LogRecord.Accepted);
        }

        @Override
        public boolean keeps(LogRecord record) {
            return !which.test(record);
        }
    }

    /** A restart forgets the promise, so the member uses old ballots again. */
    static final class PromiseForgotten implements Tamper {
        @Override
        public Recovered recovered(Recovered recovered) {
            Ballot highest = Ballot.ZERO;
            for (AcceptedEntry entry : recovered.accepted()) {
                highest = Ballot.max(highest, entry.ballot());
            }
            return new Recovered(
                    highest,
                    recovered.chosenUpTo(),
                    recovered.truncatedUpTo(),
                    recovered.accepted(),
                    recovered.configurations());
        }
    }

    /** A restart forgets the accepted entries. */
    static final class AcceptedForgotten implements Tamper {
        @Override
        public Recovered recovered(Recovered recovered) {
            return new Recovered(
                    recovered.promised(),
                    recovered.chosenUpTo(),
                    recovered.truncatedUpTo(),
                    List.of(),
                    recovered.configurations());
        }
    }

    /** Treats a failed sync as a success. */
    static final class FailedSyncIgnored implements Tamper {
        @Override
        public boolean ignoresFailedSync() {
            return true;
        }
    }

    /** Sends the vote for a slot's later value when its first write completes, before the later write is durable. */
    static final class LateCompletionReleasesVote implements Tamper {
        private final Map<Long, Long> firstWrite = new TreeMap<>();
        private final Map<Long, List<Envelope>> votesTooEarly = new TreeMap<>();

        @Override
        public List<SessionEffect<Reply>> step(
                SessionInput<Reply> input, Function<SessionInput<Reply>, List<SessionEffect<Reply>>> core) {
            List<SessionEffect<Reply>> effects = new ArrayList<>();
            if (input instanceof SessionInput.Protocol<Reply>(Input.Persisted(long id, long micros))) {
                release(id, effects);
            }
            for (SessionEffect<Reply> effect : core.apply(input)) {
                if (effect instanceof SessionEffect.Protocol<Reply>(Effect.Persist persist)) {
                    recordWrites(persist);
                }
                effects.add(effect);
            }
            return effects;
        }

        private void recordWrites(Effect.Persist persist) {
            for (LogRecord record : persist.records()) {
                if (record instanceof LogRecord.Accepted(AcceptedEntry accepted)) {
                    Long first = firstWrite.putIfAbsent(accepted.slot(), persist.id());
                    if (first != null) {
                        votesTooEarly
                                .computeIfAbsent(first, absent -> new ArrayList<>())
                                .addAll(persist.sendAfterSync());
                    }
                }
            }
        }

        private void release(long id, List<SessionEffect<Reply>> effects) {
            firstWrite.values().removeIf(first -> first <= id);
            votesTooEarly.forEach((first, envelopes) -> {
                if (first <= id) {
                    envelopes.forEach(envelope -> effects.add(new SessionEffect.Protocol<>(new Effect.Send(envelope))));
                }
            });
            votesTooEarly.keySet().removeIf(first -> first <= id);
        }
    }
}
