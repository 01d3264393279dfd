package dev.paxoskv.node.tools.bench;

/** One request of a client. */
sealed interface BenchOperation {

    /** Writes a key. */
    record Put(byte[] key, byte[] value) implements BenchOperation {}

    /**
     * Reads a key, which must exist.
     *
     * @param serializable the node may answer from its own state, without asking the leader
     */
    record Get(byte[] key, boolean serializable) implements BenchOperation {}

    /** Writes a key in a transaction, if its revision is the last one that this run saw. */
    record CompareAndSet(byte[] key, byte[] value) implements BenchOperation {}

    /** Reads the first {@code limit} keys of the range from {@code from} to {@code to} (exclusive); all must exist. */
    record Range(byte[] from, byte[] to, int limit) implements BenchOperation {}

    /** Reads the first {@code limit} keys of a range at the revision of a list that has begun earlier; all must exist. */
    record Page(byte[] from, byte[] to, int limit) implements BenchOperation {}

    /** Writes a key and waits until all watchers have the event. */
    record Notify(byte[] value) implements BenchOperation {}

    /** Grants a lease, and attaches a key to it. */
    record GrantLease() implements BenchOperation {}

    /** The next step of the client: to grant a lease, to attach a key to it, to renew it, or to revoke it. */
    record LeaseStep() implements BenchOperation {}
}
