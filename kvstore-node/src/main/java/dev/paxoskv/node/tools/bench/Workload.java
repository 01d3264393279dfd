package dev.paxoskv.node.tools.bench;

import java.util.SplittableRandom;

/** The mix of operations in a run. */
public enum Workload {
    PUT,
    GET,
    /** Nine linearizable gets per put. */
    MIX,
    /** Gets that a node answers from its own state. */
    SERIALIZABLE_GET,
    /** Transactions that write a key if its revision is the expected one. */
    COMPARE_AND_SET,
    /** Ranges that contain exactly the returned keys. */
    RANGE,
    /**
     * Pages of lists: the same number of keys as in {@link #RANGE}, limited by a limit, from a range that ends with the last
     * key. A few puts let the store move on from the revision of the list.
     */
    PAGE,
    /** Puts that all watchers are told of. */
    WATCH,
    /** Grant of a lease, put of its key, eight keepalives and revoke. */
    LEASE,
    /** Leases that stay, each with a key. */
    LEASE_GRANT;

    private static final int PUTS_OF_TEN = 1;
    private static final int KEYS_PER_RANGE = 100;
    private static final int OPERATIONS_PER_PUT = 100;

    BenchOperation next(SplittableRandom random, KeySpace space) {
        return switch (this) {
            case PUT -> new BenchOperation.Put(space.randomKey(random), space.randomValue(random));
            case GET -> new BenchOperation.Get(space.randomKey(random), false);
            case MIX -> (random.nextInt(10) < PUTS_OF_TEN ? PUT : GET).next(random, space);
            case SERIALIZABLE_GET -> new BenchOperation.Get(space.randomKey(random), true);
            case COMPARE_AND_SET ->
                new BenchOperation.CompareAndSet(space.randomKey(random), space.randomValue(random));
            case RANGE -> range(random, space);
            case PAGE -> random.nextInt(OPERATIONS_PER_PUT) == 0 ? PUT.next(random, space) : page(random, space);
            case WATCH -> new BenchOperation.Notify(space.randomValue(random));
            case LEASE -> new BenchOperation.LeaseStep();
            case LEASE_GRANT -> new BenchOperation.GrantLease();
        };
    }

    private static BenchOperation range(SplittableRandom random, KeySpace space) {
        int limit = Math.min(KEYS_PER_RANGE, space.size());
        int first = random.nextInt(space.size() - limit + 1);
        return new BenchOperation.Range(space.key(first), space.key(first + limit), limit);
    }

    private static BenchOperation page(SplittableRandom random, KeySpace space) {
        int limit = Math.min(KEYS_PER_RANGE, space.size());
        int first = random.nextInt(space.size() - limit + 1);
        return new BenchOperation.Page(space.key(first), space.key(space.size()), limit);
    }

    /** Whether the keys must exist before the run. */
    public boolean needsKeys() {
        return this != PUT && this != WATCH && this != LEASE && this != LEASE_GRANT;
    }

    /** Whether this workload needs the etcd API over gRPC. */
    public boolean needsGrpc() {
        return switch (this) {
            case PUT, GET, MIX, SERIALIZABLE_GET -> false;
            case COMPARE_AND_SET, RANGE, PAGE, WATCH, LEASE, LEASE_GRANT -> true;
        };
    }
}
