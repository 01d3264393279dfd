package dev.paxoskv.node.tools.imports;

import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.TxnBody;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.TxnResult;
import dev.paxoskv.node.tools.rest.BulkWrites;
import dev.paxoskv.node.tools.rest.OperationFailure;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Writes keys in transactions. It retries a transaction while the cluster does not serve it, even after an unknown outcome:
 * writing the same values twice does no harm. Used by one thread.
 */
public final class ImportBatches implements AutoCloseable {
    private static final int MAX_KEYS = 128;
    /** Of keys and values; a node accepts 1.5 MiB by default. A larger value gets a transaction of its own. */
    private static final int MAX_BYTES = 1 << 20;

    private final RestClient client;
    private final Consumer<String> progress;
    private final boolean ifAbsent;
    private final List<ImportEntry> batch = new ArrayList<>();
    private final Set<ByteBuffer> keys = new HashSet<>();
    private int bytes;
    private long lastPosition;
    private long donePosition;
    private long written;
    private long kept;
    private boolean sent;

    /** Takes over a client, and closes it in the end. */
    public ImportBatches(RestClient client, Consumer<String> progress, boolean ifAbsent, long skipped) {
        this.client = client;
        this.progress = progress;
        this.ifAbsent = ifAbsent;
        lastPosition = skipped;
        donePosition = skipped;
    }

    /** Adds an entry from this position of the file, and writes the batch when it is full. */
    public void add(ImportEntry entry, long position) {
        int size = entry.size() + (ifAbsent ? 2 * entry.key().remaining() : 0); // for the condition and the read
        boolean full = batch.size() == MAX_KEYS || bytes + size > MAX_BYTES;
        if (full || keys.contains(entry.key())) { // a transaction cannot write a key twice
            flush();
        }
        batch.add(entry);
        keys.add(entry.key());
        bytes += size;
        lastPosition = position;
    }

    public void flush() {
        if (!batch.isEmpty()) {
            write(batch);
        }
        batch.clear();
        keys.clear();
        bytes = 0;
        donePosition = lastPosition;
    }

    public long written() {
        return written;
    }

    /** Returns how many keys were not written because they existed. */
    public long kept() {
        return kept;
    }

    private void write(List<ImportEntry> entries) {
        Optional<TxnResult> result = send(entries);
        if (result.isEmpty()) {
            write(entries.subList(0, entries.size() / 2));
            write(entries.subList(entries.size() / 2, entries.size()));
        } else if (result.get().succeeded()) {
            written += entries.size();
        } else if (entries.size() == 1) {
            kept++;
        } else {
            writeMissing(entries, result.get());
        }
    }

    /** Takes the result of a transaction whose conditions failed, which has a read of each key. */
    private void writeMissing(List<ImportEntry> entries, TxnResult reads) {
        List<ImportEntry> missing = IntStream.range(0, entries.size())
                .filter(i -> reads.results().get(i).items().isEmpty())
                .mapToObj(entries::get)
                .toList();
        if (missing.size() == entries.size()) {
            throw new IllegalStateException("the conditions of a transaction failed although none of its keys exists");
        }
        kept += entries.size() - missing.size();
        if (!missing.isEmpty()) {
            write(missing);
        }
    }

    private TxnBody transaction(List<ImportEntry> entries) {
        List<TxnBody.Condition> conditions = new ArrayList<>();
        List<TxnBody.Step> puts = new ArrayList<>();
        List<TxnBody.Step> reads = new ArrayList<>();
        for (ImportEntry entry : entries) {
            Bytes key = Bytes.of(entry.keyBytes());
            puts.add(new TxnBody.Step(new TxnBody.Put(key, Bytes.of(entry.valueBytes()), null), null, null));
            if (ifAbsent) {
                conditions.add(new TxnBody.Condition(key, "=", /* version= */ 0L, null, null, null, null));
            }
            if (ifAbsent && entries.size() > 1) {
                TxnBody.Keys single = new TxnBody.Keys(key, null, null, null);
                reads.add(new TxnBody.Step(null, null, new TxnBody.Get(single, null, /* keysOnly= */ true)));
            }
        }
        return new TxnBody(conditions, puts, reads);
    }

    /** Empty if the cluster does not admit so many entries at once. */
    private Optional<TxnResult> send(List<ImportEntry> entries) {
        sent = true;
        try {
            return entries.size() == 1
                    ? Optional.of(BulkWrites.commit(client, progress, transaction(entries)))
                    : BulkWrites.commitIfAdmitted(client, progress, transaction(entries));
        } catch (OperationFailure failure) {
            throw resumable(failure);
        }
    }

    /** Adds to a failure what was imported before it. */
    public OperationFailure resumable(OperationFailure failure) {
        if (!sent) {
            return new OperationFailure(failure.kind(), failure.getMessage() + "\nnothing was imported");
        }
        String advice = donePosition == 0 ? "" : "; to continue, add --skip " + donePosition;
        return new OperationFailure(failure.kind(), failure.getMessage() + "\nimported " + written + " keys" + advice);
    }

    @Override
    public void close() {
        client.close();
    }
}
