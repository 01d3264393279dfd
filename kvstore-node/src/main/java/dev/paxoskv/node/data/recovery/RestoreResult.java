package dev.paxoskv.node.data.recovery;

import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.MemberId;

/** The result of founding a cluster in a directory. */
public sealed interface RestoreResult permits Created, AlreadyCreated {

    /** The genesis of the cluster. */
    Genesis genesis();

    /** Its first member: that of the directory. */
    MemberId member();
}
