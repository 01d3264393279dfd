package dev.paxoskv.operator.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.client.server.mock.KubernetesCrudDispatcher;
import io.fabric8.mockwebserver.crud.AttributeSet;
import io.fabric8.mockwebserver.dsl.HttpMethod;
import io.fabric8.mockwebserver.http.Buffer;
import io.fabric8.mockwebserver.http.MockResponse;
import io.fabric8.mockwebserver.http.RecordedRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Extends the mock server of Fabric8 in CRUD mode with features that the operator needs: server-side apply, merge patches,
 * and evictions.
 */
final class MockApiServer extends KubernetesCrudDispatcher {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final ObjectMapper YAML = new YAMLMapper();

    /** Logs each request by default. This field keeps a reference, because unreferenced loggers lose their level. */
    private static final Logger REQUESTS = Logger.getLogger("io.fabric8.mockwebserver.MockWebServer");

    static {
        REQUESTS.setLevel(Level.WARNING);
    }

    private final OperatorRequests requests;

    /** The prefix of the operators' user agents, which distinguishes them from other clients. */
    static final String OPERATOR = "paxoskv-operator";

    /** API groups that are not installed. */
    final Set<String> unknownGroups = ConcurrentHashMap.newKeySet();

    /** A merge patch for the resource. The mock applies it once, just before the operator next changes the status. */
    final AtomicReference<@Nullable JsonNode> editBeforeStatus = new AtomicReference<>();

    /**
     * The number of upcoming changes of a StatefulSet that are rejected, as if it had changed since the operator read
     * it.
     */
    final AtomicInteger outdatedSets = new AtomicInteger();

    /** Changes applied objects before they are stored, as an admission webhook does. */
    volatile Consumer<ObjectNode> webhook = _ -> {};

    /** Whether the response to the removal of a last finalizer arrives long after the deletion. */
    volatile boolean lateDeletions;

    /** A claim that the operator's lists lack, as if it had been created just after each of them. */
    volatile @Nullable String lateClaim;

    /** The last applied fields of each object, by its UID. */
    private final Map<String, JsonNode> lastApplied = new ConcurrentHashMap<>();

    private final List<Rejection> rejections = new CopyOnWriteArrayList<>();

    /** Requests of operators that fail, as a pattern of method and path, and the response to them. */
    private record Rejection(Pattern requests, String body) {}

    /** Creates a mock that records the requests of operators. */
    MockApiServer(OperatorRequests requests) {
        this.requests = requests;
    }

    /**
     * Rejects requests of operators with status 403.
     *
     * @param pattern a regular expression for the method and the path, with a space in between
     * @param cause the cause for programs; empty if there is none
     */
    void reject(String pattern, String message, String cause) {
        ObjectNode status = JSON.createObjectNode()
                .put("apiVersion", "v1")
                .put("kind", "Status")
                .put("status", "Failure")
                .put("reason", "Forbidden")
                .put("message", message)
                .put("code", 403);
        status.putObject("details").putArray("causes").addObject().put("reason", cause);
        rejections.add(new Rejection(Pattern.compile(pattern), status.toString()));
    }

    private Optional<MockResponse> rejection(RecordedRequest request) {
        String line = request.method() + " " + request.getPath();
        return rejections.stream()
                .filter(rejection -> rejection.requests().matcher(line).matches())
                .findFirst()
                .map(rejection -> new MockResponse()
                        .setResponseCode(403)
                        .addHeader("Content-Type", "application/json")
                        .setBody(rejection.body()));
    }

    @Override
    public MockResponse dispatch(RecordedRequest request) {
        String path = request.getPath();
        String agent = request.getHeader("User-Agent");
        if (agent != null && agent.startsWith(OPERATOR)) {
            requests.add(agent, request.method(), path);
            Optional<MockResponse> rejection = rejection(request);
            if (rejection.isPresent()) {
                return rejection.get();
            }
        }
        if (OperatorRequests.isDiscovery(path)
                || unknownGroups.stream().anyMatch(group -> path.startsWith("/apis/" + group + "/"))) {
            return new MockResponse().setResponseCode(404).setBody("{}");
        }
        if (path.endsWith("/selfsubjectrulesreviews")) {
            return new MockResponse().setResponseCode(201).setBody(Permissions.reviewOfLeaseRole());
        }
        String late = lateClaim;
        if (late != null && path.contains("/persistentvolumeclaims?") && !path.contains("watch=")) {
            return listWithout(path, item -> item.at("/metadata/name").asText().equals(late));
        }
        if (path.contains("/events?") && path.contains("involvedObject.uid")) {
            return eventsOfObject(path);
        }
        return path.endsWith("/eviction") ? evict(path) : super.dispatch(request);
    }

    /** The original mock does not know this field selector. */
    private MockResponse eventsOfObject(String path) {
        String uid = path.replaceFirst(".*involvedObject.uid(?:=|%3D)([^&]+).*", "$1");
        return listWithout(
                path, event -> !event.at("/involvedObject/uid").asText().equals(uid));
    }

    private MockResponse listWithout(String path, Predicate<JsonNode> hidden) {
        try {
            ObjectNode list = (ObjectNode) JSON.readTree(
                    handleGet(path.substring(0, path.indexOf('?'))).getBody().readUtf8());
            var _ = list.withArrayProperty("items").removeIf(hidden);
            return new MockResponse().setResponseCode(200).setBody(list.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private MockResponse evict(String path) {
        return handleDelete(path.substring(0, path.length() - "/eviction".length()));
    }

    @Override
    public MockResponse handlePatch(RecordedRequest request) {
        String type = request.getHeader("Content-Type");
        boolean isApply = type != null && type.startsWith("application/apply-patch");
        boolean isMerge = type != null && type.startsWith("application/merge-patch");
        if (isApply || isMerge) {
            return isApply ? apply(request) : mergePatch(request);
        }
        String path = request.getPath().replaceAll("\\?.*$", "");
        Map.Entry<AttributeSet, String> before = findResource(getKey(path));
        MockResponse response = super.handlePatch(request);
        if (before != null && findResource(getKey(path)) == null) {
            // As a real server, return the object that has lost its last finalizer. The mock delays only responses with
            // a body.
            var _ = response.setBody(before.getValue()).setBodyDelay(lateDeletions ? 1_000 : 1, TimeUnit.MILLISECONDS);
        }
        return response;
    }

    /** Applies a merge patch according to RFC 7386. The original mock appends to lists instead of replacing them. */
    private MockResponse mergePatch(RecordedRequest request) {
        String path = request.getPath().replaceAll("\\?.*$", "");
        try {
            JsonNode patch = JSON.readTree(request.getUtf8Body());
            Map.Entry<AttributeSet, String> found = findResource(getKey(path));
            if (found == null) {
                return new MockResponse().setResponseCode(404).setBody("{}");
            }
            ObjectNode old = (ObjectNode) JSON.readTree(found.getValue());
            JsonNode metadata = patch.path("metadata");
            boolean same = isSame(old, metadata, "resourceVersion") && isSame(old, metadata, "uid");
            return same
                    ? handleUpdate(request(HttpMethod.PUT, path, merge(old, patch)))
                    : new MockResponse().setResponseCode(409).setBody("{}");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isSame(JsonNode old, JsonNode metadata, String field) {
        return !metadata.has(field)
                || metadata.get(field).equals(old.path("metadata").get(field));
    }

    private MockResponse apply(RecordedRequest request) {
        String path = request.getPath().replaceAll("\\?.*$", "");
        boolean status = path.endsWith("/status");
        String object = status ? path.substring(0, path.length() - "/status".length()) : path;
        if (path.contains("/statefulsets/") && outdatedSets.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            return new MockResponse().setResponseCode(409).setBody("{}");
        }
        try {
            JsonNode applied = YAML.readTree(request.getUtf8Body());
            Map.Entry<AttributeSet, String> found = findResource(getKey(object));
            if (found == null && status) {
                return new MockResponse().setResponseCode(404).setBody("{}");
            }
            if (!status) {
                webhook.accept((ObjectNode) applied);
            }
            if (found == null) {
                MockResponse created =
                        handleCreate(request(HttpMethod.POST, object.replaceAll("/[^/]+$", ""), applied));
                Map.Entry<AttributeSet, String> stored = findResource(getKey(object));
                if (stored != null) {
                    JsonNode _ = remember(JSON.readTree(stored.getValue()), applied);
                }
                return created;
            }
            JsonNode old = JSON.readTree(found.getValue());
            JsonNode edit = status ? editBeforeStatus.getAndSet(null) : null;
            if (edit != null) {
                var _ = handleUpdate(request(HttpMethod.PUT, object, merge(old.deepCopy(), edit)));
                // The body of the original request can be read only once.
                return apply(request(HttpMethod.PATCH, request.getPath(), applied));
            }
            String expected = applied.path("metadata").path("resourceVersion").asText("");
            if (!expected.isEmpty()
                    && !expected.equals(
                            old.path("metadata").path("resourceVersion").asText())) {
                return new MockResponse().setResponseCode(409).setBody("{}");
            }
            ObjectNode changed = status ? withStatus(old, applied) : applyTo(old, applied);
            return changed.equals(old)
                    ? new MockResponse().setResponseCode(200).setBody(found.getValue())
                    : handleUpdate(request(HttpMethod.PUT, path, changed));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static RecordedRequest request(HttpMethod method, String path, JsonNode body) {
        return new RecordedRequest(
                "HTTP/1.1",
                method,
                path,
                io.fabric8.mockwebserver.http.Headers.builder()
                        .add("Content-Type", "application/json")
                        .build(),
                new Buffer(body.toString().getBytes(StandardCharsets.UTF_8)));
    }

    private static ObjectNode withStatus(JsonNode old, JsonNode applied) {
        ObjectNode changed = old.deepCopy();
        changed.set("status", applied.path("status"));
        return changed;
    }

    /** Sets the applied fields, and removes those that were applied before but are missing now. */
    private ObjectNode applyTo(JsonNode old, JsonNode applied) {
        ObjectNode changed = old.deepCopy();
        JsonNode before = remember(old, applied);
        if (before != null) {
            removeMissing(changed, before, applied);
        }
        return merge(changed, applied);
    }

    /** Remembers the applied fields of an object, and returns the previous ones. Null if there are none. */
    private @Nullable JsonNode remember(JsonNode object, JsonNode applied) {
        ObjectNode fields = applied.deepCopy();
        // The resource version is a precondition, not a field.
        JsonNode _ = ((ObjectNode) fields.path("metadata")).remove("resourceVersion");
        return lastApplied.put(object.path("metadata").path("uid").asText(), fields);
    }

    private static void removeMissing(ObjectNode object, JsonNode before, JsonNode applied) {
        before.properties().forEach(field -> {
            String name = field.getKey();
            if (object.get(name) instanceof ObjectNode below && field.getValue().isObject()) {
                removeMissing(below, field.getValue(), applied.path(name));
            } else if (!applied.has(name)) {
                JsonNode _ = object.remove(name);
            }
        });
    }

    private static ObjectNode merge(ObjectNode into, JsonNode applied) {
        applied.properties().forEach(field -> {
            if (field.getValue().isNull()) {
                JsonNode _ = into.remove(field.getKey());
                return;
            }
            JsonNode present = into.get(field.getKey());
            boolean both = field.getValue().isObject() && present instanceof ObjectNode;
            into.set(field.getKey(), both ? merge((ObjectNode) present, field.getValue()) : field.getValue());
        });
        return into;
    }
}
