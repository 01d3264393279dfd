package dev.paxoskv.node.faults;

import dev.paxoskv.node.cluster.Answer;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.Pace;
import dev.paxoskv.node.faults.StoreClient.Result;
import dev.paxoskv.node.simulation.clients.Call;
import dev.paxoskv.node.simulation.clients.Operations.ClientWrite;
import dev.paxoskv.node.simulation.clients.Operations.CompareAndSet;
import dev.paxoskv.node.simulation.clients.Operations.Delete;
import dev.paxoskv.node.simulation.clients.Operations.Put;
import dev.paxoskv.node.simulation.clients.Operations.TokenWrite;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/** A client of one node that writes the same keys as other clients: with puts, transactions and deletes. */
final class Writer {
    private static final double MAX_PER_SECOND = 40;

    private final StoreClient client;
    private final Recorder recorder;
    private final WriteGap gap;
    private final List<String> keys;
    private final Pace pace = new Pace(MAX_PER_SECOND);

    Writer(StoreClient client, Recorder recorder, WriteGap gap, List<String> keys) {
        this.client = client;
        this.recorder = recorder;
        this.gap = gap;
        this.keys = keys;
    }

    /** Writes once. */
    void write(Member node) {
        pace.await();
        ThreadLocalRandom random = ThreadLocalRandom.current();
        int first = random.nextInt(keys.size());
        String key = keys.get(first);
        long number = recorder.nextNumber();
        String value = Long.toString(number);
        switch (random.nextInt(10)) {
            case 0 -> record(number, new Delete(key), () -> client.delete(node, key));
            case 1 -> putBoth(node, key, keys.get((first + 1) % keys.size()), value);
            case 2 -> putWithToken(node, key, number);
            case 3, 4, 5 -> swap(node, key, value);
            default -> record(number, new Put(key, value), () -> client.put(node, key, value));
        }
    }

    private void swap(Member node, String key, String value) {
        Call call = recorder.read(key, false);
        Answer<Result> read = client.get(node, key, false);
        recorder.end(call, read);
        if (read instanceof Answer.Done<Result>(Result found)) {
            record(
                    recorder.nextNumber(),
                    new CompareAndSet(key, found.value(), value),
                    () -> client.swap(node, key, found, value));
        }
    }

    private void putBoth(Member node, String first, String second, String value) {
        Call other = recorder.write(recorder.nextNumber(), new Put(second, value));
        Answer<Result> answer =
                record(recorder.nextNumber(), new Put(first, value), () -> client.putBoth(node, first, second, value));
        recorder.end(other, answer);
    }

    /** Writes over the token routes. The token is the revision of this write only. */
    private void putWithToken(Member node, String key, long number) {
        if (node.http().nextToken() instanceof Answer.Done<Long>(Long token)) {
            record(
                    number,
                    new TokenWrite(key, Long.toString(number), token),
                    () -> node.http().put(key, number, token).map(revision -> Result.written(revision, true)));
        }
    }

    private Answer<Result> record(long number, ClientWrite write, Supplier<Answer<Result>> request) {
        Call call = recorder.write(number, write);
        long sent = System.nanoTime();
        Answer<Result> answer = request.get();
        recorder.end(call, answer);
        if (answer instanceof Answer.Done<Result>) {
            gap.acknowledged(sent);
        }
        return answer;
    }
}
