package dev.paxoskv.node.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.Answer;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.client.Json;
import dev.paxoskv.node.cli.client.Problem;
import dev.paxoskv.node.cli.client.RestClient;
import dev.paxoskv.node.cli.client.RestClient.Attempt;
import dev.paxoskv.node.cli.client.RestPaths;
import dev.paxoskv.node.cli.client.Waiting;
import dev.paxoskv.node.cli.console.CommandFailure;
import dev.paxoskv.node.cli.console.Console;
import dev.paxoskv.node.cli.imports.ImportEntry;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Writes keys in transactions. It retries a transaction while the cluster does not serve it, even after an unknown outcome:
 * writing the same values twice does no harm. Used by one thread.
 */
final class ImportBatches implements AutoCloseable {
    private static final int MAX_KEYS = 128;
    /** Of keys and values; a node accepts 1.5 MiB. A larger value gets a transaction of its own. */
    private static final int MAX_BYTES = 1 << 20;
    /** JSON needs up to six bytes for a control character, and base64 only a third more than the bytes. */
    private static final int MOST_CONTROL_CHARACTERS = 8;

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final RestClient client;
    private final Console console;
    private final boolean ifAbsent;
    private final List<ImportEntry> batch = new ArrayList<>();
    private final Set<ByteBuffer> keys = new HashSet<>();
    private int bytes;
    private long lastPosition;
    private long donePosition;
    private long written;
    private long kept;
    private boolean sent;

    ImportBatches(EndpointOptions endpoints, Console console, boolean ifAbsent, long skipped) {
        this.client = endpoints.connect();
        this.console = console;
        this.ifAbsent = ifAbsent;
        lastPosition = skipped;
        donePosition = skipped;
    }

    /** Adds an entry from this position of the file, and writes the batch when it is full. */
    void add(ImportEntry entry, long position) {
        int size = entry.size() + (ifAbsent ? entry.key().remaining() : 0); // the condition contains the key again
        boolean full = batch.size() == MAX_KEYS || bytes + size > MAX_BYTES;
        if (full || keys.contains(entry.key())) { // a transaction cannot write a key twice
            flush();
        }
        batch.add(entry);
        keys.add(entry.key());
        bytes += size;
        lastPosition = position;
    }

    void flush() {
        if (!batch.isEmpty()) {
            write(batch);
        }
        batch.clear();
        keys.clear();
        bytes = 0;
        donePosition = lastPosition;
    }

    long written() {
        return written;
    }

    /** Returns how many keys were not written because they existed. */
    long kept() {
        return kept;
    }

    private void write(List<ImportEntry> entries) {
        boolean succeeded =
                send(Json.bytes(transaction(entries))).path("succeeded").asBoolean();
        if (succeeded) {
            written += entries.size();
        } else if (entries.size() == 1) {
            kept++;
        } else {
            entries.forEach(entry -> write(List.of(entry))); // some of the keys exist: find out which
        }
    }

    private ObjectNode transaction(List<ImportEntry> entries) {
        ObjectNode transaction = Json.object();
        ArrayNode conditions = transaction.putArray("compare");
        ArrayNode operations = transaction.putArray("success");
        for (ImportEntry entry : entries) {
            ObjectNode operation = operations.addObject().putObject("put");
            put(put(operation, "key", entry.keyBytes()), "value", entry.valueBytes());
            if (ifAbsent) {
                put(conditions.addObject(), "key", entry.keyBytes()).put("version", "0");
            }
        }
        return transaction;
    }

    private static ObjectNode put(ObjectNode target, String name, byte[] bytes) {
        int controls = 0;
        for (byte each : bytes) {
            controls += each >= 0 && each < ' ' ? 1 : 0;
        }
        if (controls > bytes.length / MOST_CONTROL_CHARACTERS) {
            target.put(name + "_base64", Base64.getEncoder().encodeToString(bytes));
        } else {
            Json.putBytes(target, name, bytes);
        }
        return target;
    }

    private JsonNode send(byte[] body) {
        sent = true;
        Waiting waiting = new Waiting(console, PATIENCE);
        while (true) {
            Attempt attempt = client.repeat("POST", RestPaths.TXN, body, RestClient.JSON);
            if (attempt instanceof Attempt.Answered(Answer answer) && answer.isSuccess()) {
                return Json.objectOf(answer);
            }
            CommandFailure failure = passingFailure(attempt);
            if (waiting.isOver()) {
                throw resumable(failure);
            }
            waiting.pause("waiting for the cluster: " + failure.getMessage());
        }
    }

    /** Returns a failure after which a retry may succeed. Throws any other. */
    private CommandFailure passingFailure(Attempt attempt) {
        return switch (attempt) {
            case Attempt.Unreached(CommandFailure failure) -> failure;
            case Attempt.Unknown(CommandFailure failure) -> failure;
            case Attempt.Answered(Answer answer) -> {
                Problem problem = Problem.of(answer);
                if (!problem.isPassing()) {
                    throw resumable(problem.asFailure());
                }
                yield problem.asFailure();
            }
        };
    }

    /** Adds to a failure what was imported before it. */
    CommandFailure resumable(CommandFailure failure) {
        if (!sent) {
            return new CommandFailure(failure.exitCode(), failure.getMessage() + "\nnothing was imported");
        }
        return new CommandFailure(
                failure.exitCode(),
                failure.getMessage() + "\nimported " + written + " keys; to continue, add --skip " + donePosition);
    }

    @Override
    public void close() {
        client.close();
    }
}
