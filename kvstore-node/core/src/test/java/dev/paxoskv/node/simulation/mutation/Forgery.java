package dev.paxoskv.node.simulation.mutation;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.List;

/** Creates forged envelopes, and checks whether an envelope is genuine. */
final class Forgery {
    private Forgery() {}

    /** Whether the core accepts the envelope: the cluster and version match, and the sender is a voter. */
    static boolean isGenuine(Genesis genesis, Envelope envelope) {
        return envelope.cluster().equals(genesis.cluster())
                && envelope.version() == Envelope.PROTOCOL_VERSION
                && genesis.configuration().isVoter(envelope.from());
    }

    /** Returns one copy of the envelope from each voter. */
    static List<Envelope> fromEachVoter(Genesis genesis, Envelope envelope) {
        List<Envelope> all = new ArrayList<>();
        for (MemberId voter : genesis.configuration().voters()) {
            all.add(new Envelope(envelope.cluster(), voter, envelope.to(), envelope.version(), envelope.message()));
        }
        return all;
    }
}
