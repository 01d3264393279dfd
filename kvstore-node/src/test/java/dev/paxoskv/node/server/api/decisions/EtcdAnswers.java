package dev.paxoskv.node.server.api.decisions;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.server.api.decisions.Door.Answer;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Reads the decision from an answer of etcd's API, which reports some in the fields of a successful answer. */
final class EtcdAnswers {
    /** The ends of error messages, with the codes of the REST API for the same errors. */
    private static final Map<String, String> ERRORS = errors();

    private EtcdAnswers() {}

    private static Map<String, String> errors() {
        Map<String, String> errors = new LinkedHashMap<>();
        for (ErrorCode code : ErrorCode.values()) {
            errors.putIfAbsent(code.message(), code.name().toLowerCase(Locale.ROOT));
        }
        errors.put("etcdserver: user name is empty", "login_required");
        errors.put("etcdserver: member not found", "member_not_found");
        errors.put("etcdserver: Peer URLs already exists", "already_member");
        errors.put("election: no leader", "not_locked");
        return errors;
    }

    /** An error that the table does not know keeps its message, so that a failed test shows it. */
    static Answer ofError(String message) {
        return new Answer(ERRORS.entrySet().stream()
                .filter(error -> message.endsWith(error.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(message));
    }

    /** Returns nothing if a later message of the stream has the decision. */
    static Optional<Answer> of(Row row, JsonNode message) {
        if (row.etcd().method().equals("Watch/Watch")) {
            return ofWatch(message);
        }
        String decision = switch (row.etcd().method()) {
            case "KV/Range" -> message.has("kvs") ? Door.OK : "key_not_found";
            case "KV/DeleteRange" -> message.has("deleted") ? Door.OK : "key_not_found";
            case "KV/Txn" -> message.path("succeeded").asBoolean() ? Door.OK : "not_succeeded";
            case "Lease/LeaseTimeToLive", "Lease/LeaseKeepAlive" ->
                message.path("TTL").asLong() > 0 ? Door.OK : "lease_not_found";
            default -> Door.OK;
        };
        return Optional.of(new Answer(decision, message));
    }

    private static Optional<Answer> ofWatch(JsonNode message) {
        if (message.has("compact_revision")) {
            return Optional.of(new Answer("compacted"));
        }
        if (message.path("canceled").asBoolean()) {
            return Optional.of(ofError(message.path("cancel_reason").asText()));
        }
        return message.has("events") ? Optional.of(new Answer(Door.OK)) : Optional.empty();
    }
}
