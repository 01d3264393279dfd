package dev.paxoskv.node.server.service;

import dev.paxoskv.node.statemachine.store.Keys;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Counts the contenders of the locks whose names sort first and fit into {@link Some}. It forgets the other names at once, because
 * the store shares their prefixes, so together they can exceed the heap.
 */
final class FirstLocks {
    private final int limit;
    private final NavigableMap<byte[], Integer> contenders = new TreeMap<>(Keys.ORDER);
    private long bytes;
    private boolean omitsSome;

    /** @param limit the number of locks, from 1 */
    FirstLocks(int limit) {
        this.limit = limit;
    }

    void addContender(byte[] name) {
        if (contenders.merge(name, 1, Integer::sum) == 1) {
            bytes += name.length;
        }
        while (contenders.size() > limit || bytes - contenders.lastKey().length >= Some.ENOUGH_BYTES) {
            bytes -= contenders.pollLastEntry().getKey().length;
            omitsSome = true;
        }
    }

    List<Locks.Lock> locks() {
        return contenders.entrySet().stream()
                .map(lock -> new Locks.Lock(lock.getKey(), lock.getValue()))
                .toList();
    }

    boolean omitsSome() {
        return omitsSome;
    }
}
