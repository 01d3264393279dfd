package dev.paxoskv.node.server.api.rest.v1;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.paxoskv.client.internal.wire.TxnBody;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.node.server.api.rest.request.Json;
import dev.paxoskv.node.server.api.rest.request.JsonBody;
import dev.paxoskv.node.server.api.rest.request.Parameters;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.ProblemException;
import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.DeleteReply;
import dev.paxoskv.node.statemachine.command.Reply.PutReply;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.command.Reply.TxnReply;
import dev.paxoskv.node.statemachine.store.Keys;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Converts the body of a transaction to its operation, and writes its results. */
final class TxnJson {
    private static final byte[] ONE_KEY = {};

    private TxnJson() {}

    /**
     * Parses a transaction.
     *
     * @throws ProblemException with the reason and the position of an error
     */
    static Txn parse(byte[] body, int maxOperations) {
        TxnBody txn = JsonBody.read(body, TxnBody.class, maxOperations);
        return new Txn(
                each("compare", txn.compare(), TxnJson::compare),
                each("success", txn.success(), TxnJson::operation),
                each("failure", txn.failure(), TxnJson::operation));
    }

    /** Converts each element, and passes its path for errors. */
    private static <T, R> List<R> each(String name, List<T> elements, BiFunction<String, T, R> convert) {
        return IntStream.range(0, elements.size())
                .mapToObj(i -> convert.apply(name + "[" + i + "]", elements.get(i)))
                .toList();
    }

    private static Compare compare(String path, TxnBody.Condition given) {
        byte[] key = given.key().toByteArray();
        Compare.Result relation = relation(path, requireNonNullElse(given.operator(), "="));
        List<Compare> found = new ArrayList<>();
        if (given.version() != null) {
            found.add(Compare.number(key, Compare.Target.VERSION, relation, given.version()));
        }
        if (given.createRevision() != null) {
            found.add(Compare.number(key, Compare.Target.CREATE_REVISION, relation, given.createRevision()));
        }
        if (given.modRevision() != null) {
            found.add(Compare.number(key, Compare.Target.MOD_REVISION, relation, given.modRevision()));
        }
        if (given.lease() != null) {
            found.add(Compare.number(key, Compare.Target.LEASE, relation, lease(path, given.lease())));
        }
        if (given.value() != null) {
            found.add(Compare.value(key, relation, given.value().toByteArray()));
        }
        return only(found, path, "version, create_revision, mod_revision, lease, value");
    }

    private static Compare.Result relation(String path, String operator) {
        return switch (operator) {
            case "=" -> Compare.Result.EQUAL;
            case "!=" -> Compare.Result.NOT_EQUAL;
            case "<" -> Compare.Result.LESS;
            case ">" -> Compare.Result.GREATER;
            default -> throw invalid(path + ".operator \"" + operator + "\"", "expected =, !=, < or >");
        };
    }

    private static TxnOperation operation(String path, TxnBody.Step step) {
        List<TxnOperation> found = new ArrayList<>();
        TxnBody.Put put = step.put();
        if (put != null) {
            long lease = lease(path + ".put", put.lease());
            found.add(new Put(put.key().toByteArray(), put.value().toByteArray(), lease, false, false, false));
        }
        if (step.delete() != null) {
            Range keys = range(path + ".delete", step.delete());
            found.add(new DeleteRange(keys.key(), keys.rangeEnd(), false));
        }
        if (step.get() != null) {
            found.add(get(path + ".get", step.get()));
        }
        return only(found, path, "put, delete, get");
    }

    private static long lease(String path, @Nullable String id) {
        return id == null ? 0 : Parameters.leaseOrZero(path + ".lease", id);
    }

    private static Range get(String path, TxnBody.Get get) {
        long limit = requireNonNullElse(get.limit(), (long) ListRequest.DEFAULT_LIMIT);
        if (limit < 1 || limit > ListRequest.MAX_LIMIT) {
            throw invalid(path + ".limit " + limit, "expected 1 to " + ListRequest.MAX_LIMIT);
        }
        Range range = range(path, get.keys()).withLimit(limit);
        return requireNonNullElse(get.keysOnly(), false) ? range.withKeysOnly() : range;
    }

    private static Range range(String path, TxnBody.Keys keys) {
        List<Range> found = new ArrayList<>();
        if (keys.key() != null) {
            found.add(Range.of(notEmpty(path + ".key", keys.key()), ONE_KEY));
        }
        if (keys.prefix() != null) {
            byte[] prefix = notEmpty(path + ".prefix", keys.prefix());
            found.add(Range.of(prefix, Keys.prefixEnd(prefix)));
        }
        if (keys.start() != null && keys.end() != null) {
            found.add(Range.of(notEmpty(path + ".start", keys.start()), notEmpty(path + ".end", keys.end())));
        } else if (keys.start() != null || keys.end() != null) {
            throw invalid(path + (keys.start() != null ? ".start" : ".end"), "expected start and end");
        }
        return only(found, path, "key, prefix, start");
    }

    private static byte[] notEmpty(String path, Bytes key) {
        if (key.size() == 0) {
            throw invalid(path, "must not be empty");
        }
        return key.toByteArray();
    }

    private static <T> T only(List<T> found, String path, String names) {
        if (found.size() != 1) {
            throw invalid(path, "expected exactly one of " + names);
        }
        return found.getFirst();
    }

    private static ProblemException invalid(String what, String cause) {
        return Problem.invalid("invalid " + what + ": " + cause);
    }

    /**
     * Writes the results of a transaction: one for each operation of the executed branch.
     *
     * @param maxBytes the limit for the JSON document
     * @throws ProblemException if it is larger
     */
    static byte[] write(Txn txn, TxnReply reply, int maxBytes) {
        return Json.object(new LimitedOutput(maxBytes), json -> {
            json.writeBooleanField("succeeded", reply.succeeded());
            json.writeStringField("revision", Long.toString(reply.revision()));
            json.writeArrayFieldStart("results");
            List<TxnOperation> branch = reply.succeeded() ? txn.success() : txn.failure();
            for (int i = 0; i < branch.size(); i++) {
                json.writeStartObject();
                write(json, branch.get(i), reply.responses().get(i));
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }

    private static void write(JsonGenerator json, TxnOperation operation, Reply reply) throws IOException {
        switch (reply) {
            case PutReply put -> json.writeStringField("mod_revision", Long.toString(put.revision()));
            case DeleteReply delete -> json.writeNumberField("deleted", delete.deleted());
            case RangeReply range -> {
                boolean keysOnly = operation instanceof Range asked && asked.keysOnly();
                json.writeArrayFieldStart("items");
                for (var entry : range.kvs()) {
                    EntryJson.write(json, entry, keysOnly);
                }
                json.writeEndArray();
                json.writeBooleanField("more", range.more());
            }
            default -> throw new IllegalStateException("unexpected reply to a transaction: " + reply);
        }
    }

    private static final class LimitedOutput extends ByteArrayOutputStream {
        private final int maxBytes;

        LimitedOutput(int maxBytes) {
            this.maxBytes = maxBytes;
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            if (length > maxBytes - count) {
                throw new ProblemException(Problem.of(new Reply.Failure(ErrorCode.REPLY_TOO_LARGE, 0)));
            }
            super.write(bytes, offset, length);
        }
    }
}
