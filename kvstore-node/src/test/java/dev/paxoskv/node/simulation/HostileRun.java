package dev.paxoskv.node.simulation;

import dev.paxoskv.node.data.codec.MalformedException;
import dev.paxoskv.node.data.codec.MessageCodec;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.SimulatedVolume;
import dev.paxoskv.node.paxos.Effect;
import dev.paxoskv.node.paxos.Input;
import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.Tuning;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.session.SessionEffect;
import dev.paxoskv.node.paxos.session.SessionInput;
import dev.paxoskv.node.paxos.session.SessionNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * One member with the real codec, core and journal among {@link HostilePeers}. They often help it to lead, so that their other
 * messages meet every role. Agreement is impossible with such peers, so the run only demands that nothing is thrown.
 */
final class HostileRun {
    private static final int STEPS = 4_000;
    private static final MemberId SELF = new MemberId(3);
    private static final Tuning TUNING = new Tuning(2, 3, 2, 200, 4, 1_000, 1_000, 2_000, 8, 8, 100);

    private final SeededRandom dice;
    private final Map<String, Integer> events;
    private final Genesis genesis;
    private final HostilePeers peers;
    private final NodeStorage storage;
    private final List<Effect.Persist> writing = new ArrayList<>();
    private final Deque<SessionInput<String>> ownInputs = new ArrayDeque<>();
    private final Deque<Envelope> answers = new ArrayDeque<>();
    private final List<Envelope> received = new ArrayList<>();
    private SessionNode<String> node;
    private boolean stopped;

    /** Prepares a run, which adds to these counts what the member has done. */
    HostileRun(long seed, Map<String, Integer> events) {
        this.dice = new SeededRandom(seed);
        this.events = events;
        List<Member> members = LongStream.rangeClosed(1, 3)
                .mapToObj(id -> HostilePeers.member(id, Member.Role.VOTER))
                .toList();
        genesis = new Genesis(new ClusterId(5), dice.between(1, 6), new Configuration(1, members));
        storage = new SimulatedVolume((_, _) -> {})
                .open(new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, 1, StorageListener.NONE));
        storage.form(genesis);
        node = start(genesis, storage.recovered(), dice);
        peers = new HostilePeers(dice.split(), () -> node.status());
    }

    private static SessionNode<String> start(Genesis genesis, Recovered recovered, SeededRandom dice) {
        // small ids, so that invented messages hit sessions and requests
        return new SessionNode<>(
                TUNING,
                genesis,
                SELF,
                recovered,
                recovered.chosenUpTo(),
                () -> dice.between(1L, 9L),
                0,
                _ -> new byte[1]);
    }

    void run() {
        double hostility = dice.between(0.03, 0.4);
        try (storage) {
            for (int step = 0; step < STEPS; step++) {
                if (stopped || dice.chance(0.002)) {
                    restart();
                } else if (dice.chance(hostility)) {
                    attack();
                } else {
                    work(step);
                }
            }
        }
    }

    private void restart() {
        writing.clear();
        ownInputs.clear();
        stopped = false;
        node = start(genesis, storage.recovered(), dice);
    }

    /** Sends an invented message or an old one. The transport admits no caller with the id of this member. */
    private void attack() {
        MemberId from = dice.chance(0.9) ? new MemberId(dice.between(1, 2)) : peers.id();
        if (!received.isEmpty() && dice.chance(0.2)) {
            receive(dice.oneOf(received));
        } else if (!from.equals(SELF)) {
            receive(envelope(from, peers.anyMessage()));
        }
    }

    private Envelope envelope(MemberId from, Message message) {
        int version = dice.chance(0.9) ? Envelope.PROTOCOL_VERSION : dice.between(0, Envelope.PROTOCOL_VERSION + 1);
        return new Envelope(genesis.cluster(), from, SELF, version, message);
    }

    private void receive(Envelope sent) {
        Message decoded;
        try {
            decoded = MessageCodec.decode(MessageCodec.encode(sent.message()));
        } catch (MalformedException _) {
            count("malformed");
            return;
        }
        received.add(sent);
        step(new SessionInput.Received<>(new Envelope(sent.cluster(), sent.from(), SELF, sent.version(), decoded)));
    }

    private void work(long request) {
        int what = dice.between(0, 99);
        if (what < 8) {
            step(new SessionInput.Tick<>());
        } else if (what < 20) {
            sync();
        } else if (what < 28) {
            step(request(request));
        } else if (what < 60 && !ownInputs.isEmpty()) {
            step(ownInputs.remove());
        } else if (!answers.isEmpty()) {
            receive(dice.chance(0.9) ? answers.removeFirst() : answers.removeLast());
        }
    }

    private SessionInput<String> request(long id) {
        int deadline = dice.between(0, 20);
        int what = dice.between(0, 19);
        if (what < 9) {
            return new SessionInput.Writes<>(
                    List.of(new SessionInput.Write(id, new byte[dice.between(0, 400)], deadline)));
        }
        return switch (what) {
            case 9, 10 -> new SessionInput.Change<>(id, peers.epoch(), peers.change(), deadline);
            case 11 -> new SessionInput.Transfer<>(id, peers.id(), deadline);
            case 12 ->
                new SessionInput.Protocol<>(
                        new Input.Damaged(Math.max(1, node.status().chosenUpTo())));
            default -> new SessionInput.Reads<>(List.of(new SessionInput.Read(id, deadline)));
        };
    }

    private void sync() {
        for (Effect.Persist write : writing) {
            storage.append(write.records());
            write.sendAfterSync().forEach(this::send);
            ownInputs.add(new SessionInput.Protocol<>(new Input.Persisted(write.id(), 1)));
        }
        writing.clear();
    }

    private void step(SessionInput<String> input) {
        for (SessionEffect<String> effect : node.step(input)) {
            if (effect instanceof SessionEffect.Protocol<String>(Effect protocol)) {
                execute(protocol);
            } else if (effect instanceof SessionEffect.ReadReady<String>) {
                count("reads");
            } else if (effect
                    instanceof SessionEffect.WriteSettled<String>(long _, SessionEffect.WriteOutcome.Done<String> _)) {
                count("writes");
            }
        }
        node.checkInvariants();
    }

    private void execute(Effect effect) {
        switch (effect) {
            case Effect.Send(Envelope sent) -> send(sent);
            case Effect.Persist write -> writing.add(write);
            case Effect.Chosen(long slot, Entry entry) -> apply(slot, entry);
            case Effect.LeadershipChanged changed -> count(changed.role().name());
            case Effect.FetchSnapshot _ -> ownInputs.add(new SessionInput.Protocol<>(new Input.InstallFailed()));
            case Effect.Halt _, Effect.Removed _ -> stopped = true;
            default -> {}
        }
    }

    private void apply(long slot, Entry entry) {
        List<SessionInput.CommandResult<String>> results = new ArrayList<>();
        if (entry instanceof Entry.Batch batch) {
            batch.commands()
                    .forEach(command -> results.add(new SessionInput.CommandResult<>(
                            command.session(), command.sequence(), new SessionInput.ApplyOutcome.Applied<>("done"))));
        } else if (entry instanceof Entry.Reconfiguration) {
            count("configurations");
        }
        ownInputs.add(new SessionInput.Applied<>(slot, results));
    }

    private void send(Envelope sent) {
        if (sent.to().equals(SELF)) {
            ownInputs.add(new SessionInput.Received<>(sent));
            return;
        }
        Message answer = peers.helpfulAnswer(sent.message());
        if (answer != null) {
            answers.add(envelope(sent.to(), answer));
        }
    }

    private void count(String event) {
        events.merge(event, 1, Integer::sum);
    }
}
