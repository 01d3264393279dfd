package dev.paxoskv.node.tools.bench;

import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** The operations of one phase. Each client number calls it from one thread at a time. */
interface BenchWork {
    /** Starts the next operation of {@code client}; returns false when there is no more work. */
    boolean startNext(int client, Completion completion);

    /** Ends this work after a number of operations. */
    default BenchWork limitedTo(long operations) {
        AtomicLong started = new AtomicLong();
        return (client, completion) -> started.getAndIncrement() < operations && startNext(client, completion);
    }

    /** Random operations, without an end. */
    static BenchWork random(BenchPlan plan, KeySpace space, BenchTarget target) {
        SplittableRandom seeds = new SplittableRandom(plan.seed());
        SplittableRandom[] randoms = new SplittableRandom[plan.clients()];
        for (int i = 0; i < randoms.length; i++) {
            randoms[i] = seeds.split();
        }
        return (client, completion) -> {
            SplittableRandom random = randoms[client];
            target.send(client, plan.workload().next(random, space), completion);
            return true;
        };
    }

    /** Writes each key of the key space once. */
    static BenchWork writeEachKey(BenchPlan plan, KeySpace space, BenchTarget target) {
        AtomicInteger next = new AtomicInteger();
        byte[] value = space.randomValue(new SplittableRandom(plan.seed()));
        return (client, completion) -> {
            int number = next.getAndIncrement();
            if (number >= space.size()) {
                return false;
            }
            target.send(client, new BenchOperation.Put(space.key(number), value), completion);
            return true;
        };
    }
}
