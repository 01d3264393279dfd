package dev.paxoskv.node.data.storage;

import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.Optional;
import java.util.function.Consumer;

/** The data of a directory that is not in use, for inspection. It changes no file. Not thread-safe. */
public interface OfflineLog extends AutoCloseable {

    /** The member id. */
    MemberId member();

    /** The genesis of the member's cluster, if it was ever part of one. */
    Optional<Genesis> genesis();

    /** The member's promise. */
    Ballot promised();

    /** The last slot of the prefix that the log knows to be chosen; 0 for none. */
    long chosenUpTo();

    /** The last slot that the log no longer has; 0 for none. */
    long truncatedUpTo();

    /** The last slot of the last checkpoint's state; 0 for none. */
    long appliedUpTo();

    /**
     * Passes on the entries in slot order, from the first retained one to the first gap.
     *
     * @return the number of entries after that gap
     * @throws StorageException if the files cannot be read or are damaged
     */
    long forEachUpToGap(Consumer<AcceptedEntry> visitor);

    /** Reads entries of the log. */
    LogReader entries();

    /**
     * The state that a start would recover from the log.
     *
     * @throws StorageException if chosen entries are missing
     */
    Recovered recovered();

    /** Reads the state of the last checkpoint, and returns its damage, if there is any. */
    Optional<StateDamage> stateDamage();

    /** Unlocks the directory. */
    @Override
    void close();
}
