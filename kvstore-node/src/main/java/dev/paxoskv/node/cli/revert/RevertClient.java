package dev.paxoskv.node.cli.revert;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.Answer;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.client.Json;
import dev.paxoskv.node.cli.client.Problem;
import dev.paxoskv.node.cli.client.RestClient;
import dev.paxoskv.node.cli.client.RestPaths;
import dev.paxoskv.node.cli.client.Waiting;
import dev.paxoskv.node.cli.console.CommandFailure;
import dev.paxoskv.node.cli.console.Console;
import dev.paxoskv.node.input.PointInTime;
import dev.paxoskv.node.revert.Batches;
import dev.paxoskv.node.revert.Difference;
import dev.paxoskv.node.revert.Selection;
import dev.paxoskv.node.revert.Step;
import dev.paxoskv.node.statemachine.command.KeyValue;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The requests of {@code diff} and {@code revert}. They need permissions only for the prefix. Used by one thread. */
final class RevertClient implements Batches.Store, AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String DIFF = "/api/v1/diff";
    private static final Set<String> NO_HISTORY = Set.of("compacted", "time_unknown");

    private final RestClient client;
    private final Console console;

    RevertClient(EndpointOptions endpoints, Console console) {
        this.client = endpoints.connect();
        this.console = console;
    }

    String clusterId() {
        return Json.objectOf(client.read(RestPaths.CLUSTER + "?confirmed=true"))
                .path("cluster_id")
                .asText();
    }

    /** The cluster has compacted a point, or does not know its revision. An archive may still have it. */
    static final class NoHistoryException extends RuntimeException {
        private final transient Problem problem;

        NoHistoryException(Problem problem) {
            super(problem.text(), null, false, false);
            this.problem = problem;
        }

        Problem problem() {
            return problem;
        }
    }

    /** Returns the revision of a point, or throws a {@link NoHistoryException}. */
    long revisionAt(PointInTime point) {
        return point instanceof PointInTime.Revision(long revision)
                ? revision
                : readHistory(RestPaths.REVISION + new RestPaths.Query().with("at", point.text()))
                        .required("revision")
                        .asLong();
    }

    /** Returns when a revision was written. Empty if the cluster does not know that, or is too old to say it. */
    OptionalLong timeOf(long revision) {
        RestClient.Attempt attempt = client.repeat(
                "GET", RestPaths.REVISION + new RestPaths.Query().with("at", revision), new byte[0], Map.of());
        String time = attempt instanceof RestClient.Attempt.Answered(Answer answer) && answer.isSuccess()
                ? Json.objectOf(answer).path("time").asText("")
                : "";
        return time.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(Instant.parse(time).toEpochMilli());
    }

    /** Reports what differs of the keys that a revision changed, or throws a {@link NoHistoryException}. */
    void changesOf(long revision, Selection selection, Consumer<Difference> receiver) {
        RestPaths.Query query = new RestPaths.Query()
                .with("undo", revision)
                .with(selection.oneKey() ? "key" : "prefix", new String(selection.prefix(), UTF_8));
        while (query != null) {
            JsonNode page = readHistory(DIFF + query);
            for (JsonNode item : page.path("items")) {
                receiver.accept(new Difference(
                        item.has("before") ? entry(item, item.get("before")) : null,
                        item.has("after") ? entry(item, item.get("after")) : null,
                        item.path("action").asText().equals(Difference.Action.KEEP.text())));
            }
            query = next(page);
        }
    }

    private static RestPaths.@Nullable Query next(JsonNode page) {
        String cursor = page.path("cursor").asText("");
        return cursor.isEmpty() ? null : new RestPaths.Query().with("cursor", cursor);
    }

    /**
     * Returns the keys of a selection in their order. It and they can throw a {@link NoHistoryException}.
     *
     * @param revision null for the current one
     */
    Iterator<KeyValue> keys(Selection selection, @Nullable Long revision) {
        String start = new String(selection.prefix(), UTF_8);
        RestPaths.Query range = selection.oneKey()
                ? new RestPaths.Query().with("start", start).with("end", start + '\0')
                : new RestPaths.Query().with("prefix", start);
        return new Pages<>(range.with("revision", revision), query -> {
            JsonNode page = readHistory(RestPaths.ofRange() + query);
            return new Pages.Page<>(
                    page.path("items")
                            .valueStream()
                            .map(item -> entry(item, item))
                            .toList(),
                    next(page));
        });
    }

    private JsonNode readHistory(String path) {
        RestClient.Attempt attempt = client.repeat("GET", path, new byte[0], Map.of());
        if (attempt instanceof RestClient.Attempt.Answered(Answer answer)
                && !answer.isSuccess()
                && NO_HISTORY.contains(Problem.of(answer).code())) {
            throw new NoHistoryException(Problem.of(answer));
        }
        return Json.objectOf(RestClient.successOf(attempt));
    }

    private static KeyValue entry(JsonNode named, JsonNode item) {
        return new KeyValue(
                Json.bytesOf(named, "key"),
                Json.bytesOf(item, "value"),
                item.path("create_revision").asLong(),
                item.path("mod_revision").asLong(),
                item.path("version").asLong(),
                Long.parseUnsignedLong(item.path("lease").asText("0"), 16));
    }

    @Override
    public boolean write(List<Step> steps) {
        ObjectNode transaction = Json.object();
        ArrayNode conditions = transaction.putArray("compare");
        ArrayNode operations = transaction.putArray("success");
        for (Step step : steps) {
            put(conditions.addObject(), "key", step.key()).put("mod_revision", Long.toString(step.seenRevision()));
            byte[] value = step.value();
            ObjectNode operation = operations.addObject().putObject(value == null ? "delete" : "put");
            put(operation, "key", step.key());
            if (value != null) {
                put(operation, "value", value);
            }
        }
        return send(transaction).path("succeeded").asBoolean();
    }

    @Override
    public @Nullable KeyValue read(byte[] key) {
        ObjectNode transaction = Json.object();
        put(transaction.putArray("success").addObject().putObject("get"), "key", key);
        JsonNode items = send(transaction).path("results").path(0).path("items");
        return items.isEmpty() ? null : entry(items.get(0), items.get(0));
    }

    private static ObjectNode put(ObjectNode target, String name, byte[] bytes) {
        return target.put(name + "_base64", Base64.getEncoder().encodeToString(bytes));
    }

    /** Retries also after an unknown outcome: if the transaction was executed, its conditions fail. */
    private JsonNode send(ObjectNode transaction) {
        byte[] body = Json.bytes(transaction);
        Waiting waiting = new Waiting(console, PATIENCE);
        while (true) {
            RestClient.Attempt attempt = client.repeat("POST", RestPaths.TXN, body, RestClient.JSON);
            try {
                return Json.objectOf(RestClient.successOf(attempt));
            } catch (CommandFailure failure) {
                boolean lasting = attempt instanceof RestClient.Attempt.Answered(Answer answer)
                        && !Problem.of(answer).isPassing();
                if (lasting || waiting.isOver()) {
                    throw failure;
                }
                waiting.pause("waiting for the cluster: " + failure.getMessage());
            }
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
