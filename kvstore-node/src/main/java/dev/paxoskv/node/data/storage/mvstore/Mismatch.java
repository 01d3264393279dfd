package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.paxos.model.Genesis;

/** The message for a directory that belongs to another cluster. */
final class Mismatch {
    private Mismatch() {}

    static StorageException genesis(Genesis there, Genesis asked) {
        return new StorageException("The data directory belongs to cluster " + there.cluster()
                + " and cannot join cluster " + asked.cluster()
                + " or form a new one. To create a new member, start the node with an empty directory.");
    }
}
