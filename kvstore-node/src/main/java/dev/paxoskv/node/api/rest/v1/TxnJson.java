package dev.paxoskv.node.api.rest.v1;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.paxoskv.node.api.rest.request.Json;
import dev.paxoskv.node.api.rest.request.JsonFields;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.ProblemException;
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
import java.util.List;

/** Transactions and their results as JSON. */
final class TxnJson {
    private static final byte[] ONE_KEY = {};
    private static final String[] KEYS = {"key", "prefix", "start"};

    private TxnJson() {}

    /**
     * Parses a transaction.
     *
     * @throws ProblemException with the reason and the position of an error
     */
    static Txn parse(byte[] body, int maxOperations) {
        JsonFields txn = JsonFields.ofTransaction(body, maxOperations, "compare", "success", "failure");
        return new Txn(
                txn
                        .objects(
                                "compare",
                                "key",
                                "operator",
                                "version",
                                "create_revision",
                                "mod_revision",
                                "lease",
                                "value")
                        .stream()
                        .map(TxnJson::compare)
                        .toList(),
                operations(txn, "success"),
                operations(txn, "failure"));
    }

    private static Compare compare(JsonFields compare) {
        byte[] key = compare.bytes("key");
        Compare.Result relation = relation(compare);
        String target = compare.oneOf("version", "create_revision", "mod_revision", "lease", "value");
        return switch (target) {
            case "version" -> Compare.number(key, Compare.Target.VERSION, relation, compare.number(target));
            case "create_revision" ->
                Compare.number(key, Compare.Target.CREATE_REVISION, relation, compare.number(target));
            case "mod_revision" -> Compare.number(key, Compare.Target.MOD_REVISION, relation, compare.number(target));
            case "lease" -> Compare.number(key, Compare.Target.LEASE, relation, compare.lease(target));
            default -> Compare.value(key, relation, compare.bytes(target));
        };
    }

    private static Compare.Result relation(JsonFields compare) {
        String operator = compare.text("operator", "=");
        return switch (operator) {
            case "=" -> Compare.Result.EQUAL;
            case "!=" -> Compare.Result.NOT_EQUAL;
            case "<" -> Compare.Result.LESS;
            case ">" -> Compare.Result.GREATER;
            default ->
                throw Problem.invalid(
                        "invalid " + compare.at("operator") + " \"" + operator + "\": expected =, !=, < or >");
        };
    }

    private static List<TxnOperation> operations(JsonFields txn, String branch) {
        return txn.objects(branch, "put", "delete", "get").stream()
                .map(TxnJson::operation)
                .toList();
    }

    private static TxnOperation operation(JsonFields operation) {
        return switch (operation.oneOf("put", "delete", "get")) {
            case "put" -> put(operation.object("put", "key", "value", "lease"));
            case "delete" -> {
                JsonFields delete = operation.object("delete", "key", "prefix", "start", "end");
                yield new DeleteRange(from(delete), rangeEnd(delete), false);
            }
            default -> {
                JsonFields get = operation.object("get", "key", "prefix", "start", "end", "limit", "keys_only");
                Range range = Range.of(from(get), rangeEnd(get)).withLimit(limit(get));
                yield get.flag("keys_only") ? range.withKeysOnly() : range;
            }
        };
    }

    private static Put put(JsonFields put) {
        long lease = put.has("lease") ? put.lease("lease") : 0;
        return new Put(put.bytes("key"), put.bytes("value"), lease, false, false, false);
    }

    private static byte[] from(JsonFields keys) {
        String name = keys.oneOf(KEYS);
        byte[] from = keys.bytes(name);
        if (from.length == 0) {
            throw Problem.invalid("invalid " + keys.at(name) + ": must not be empty");
        }
        return from;
    }

    private static byte[] rangeEnd(JsonFields keys) {
        boolean bounded = keys.has("start");
        if (bounded != keys.has("end")) {
            throw Problem.invalid("invalid " + keys.at(bounded ? "start" : "end") + ": expected start and end");
        }
        if (bounded) {
            byte[] end = keys.bytes("end");
            if (end.length == 0) {
                throw Problem.invalid("invalid " + keys.at("end") + ": must not be empty");
            }
            return end;
        }
        return keys.has("prefix") ? Keys.prefixEnd(keys.bytes("prefix")) : ONE_KEY;
    }

    private static long limit(JsonFields get) {
        long limit = get.number("limit", ListRequest.DEFAULT_LIMIT);
        if (limit < 1 || limit > ListRequest.MAX_LIMIT) {
            throw Problem.invalid(
                    "invalid " + get.at("limit") + " " + limit + ": expected 1 to " + ListRequest.MAX_LIMIT);
        }
        return limit;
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
