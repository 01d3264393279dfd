package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.client.internal.wire.FolderPage;
import dev.paxoskv.client.internal.wire.KeyCount;
import dev.paxoskv.client.internal.wire.KeyPage;
import dev.paxoskv.client.internal.wire.PastKeysPage;
import dev.paxoskv.client.internal.wire.ProblemDetails;
import dev.paxoskv.client.internal.wire.TxnBody;
import dev.paxoskv.client.model.Entry;
import dev.paxoskv.client.model.HistoryPage;
import dev.paxoskv.client.model.TxnResult;
import dev.paxoskv.node.server.api.rest.openapi.Document;
import dev.paxoskv.node.server.api.rest.openapi.Fields;
import dev.paxoskv.node.server.api.rest.openapi.ResourceMethod;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Principal;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The OpenAPI document has exactly the routes, parameters and fields of the code.
 *
 * <p>Headers, error statuses and the events of a watch are not compared.
 */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
@Timeout(300)
class OpenApiTest extends HttpTestBase {
    private static final Pattern ALLOWED = Pattern.compile("allowed parameters: ([\\w, ]*)");
    private static final Pattern EXPECTED = Pattern.compile("unknown field \\S+: expected ([\\w, ]*)");

    /** A call that reads a parameter from a {@code RequestTarget}. */
    private static final Pattern LOOKUP =
            Pattern.compile("target(?:\\(\\))?\\s*\\.(?:text|bytes|positive|flag)\\(\"(\\w+)\"");

    /** The routes that write JSON without a record, with requests whose answers have all fields between them. */
    private static final Map<String, List<String>> WITHOUT_RECORD = Map.of(
            "GET /kvstore_keys", List.of("/kvstore_keys"),
            "GET /health", List.of("/health"),
            "GET /version", List.of("/version"),
            "GET /api/v1/kv/{key}", List.of("/api/v1/kv/a", "/api/v1/kv/%FF"),
            "GET /api/v1/kv",
                    List.of(
                            "/api/v1/kv",
                            "/api/v1/kv?limit=1",
                            "/api/v1/kv?count_only",
                            "/api/v1/kv?delimiter=a",
                            "/api/v1/kv?delimiter=%FF"),
            "GET /api/v1/history",
                    List.of("/api/v1/history?key=a", "/api/v1/history?key=a&limit=1", "/api/v1/history?key=%FF"),
            "GET /api/v1/history/keys",
                    List.of("/api/v1/history/keys?revision=NOW", "/api/v1/history/keys?revision=NOW&limit=1"),
            "POST /api/v1/txn", List.of("/api/v1/txn"));

    private static final String TRANSACTION = """
            {"success": [{"put": {"key": "b", "value": ""}}, {"delete": {"key": "c"}},
                         {"get": {"key": "a"}}, {"get": {"key_base64": "/w=="}}]}""";

    private final Document document = new Document();
    private final List<String> differences = new ArrayList<>();
    private final Map<String, ResourceMethod> resources = new TreeMap<>();

    @Inject
    BeanManager beans;

    @Inject
    RawRoutes rawRoutes;

    @BeforeEach
    void findResources() {
        differences.clear();
        beans.getBeans(Object.class).stream()
                .map(Bean::getBeanClass)
                .flatMap(ResourceMethod::allOf)
                .forEach(method -> method.routes().forEach(route -> resources.put(route, method)));
    }

    @Test
    void hasTheRoutes() {
        Set<String> served = new TreeSet<>(resources.keySet());
        served.addAll(rawRoutes.operations());
        compare("routes", document.routes(), served);
        for (String route : document.routes()) {
            compare(route + " path", document.parameters(route, "path"), groups(Pattern.compile("\\{(\\w+)}"), route));
        }
        resources.forEach((route, method) -> method.status()
                .ifPresent(status -> compare(route + " status", document.statuses(route), Set.of(status))));
        assertNoDifferences();
    }

    /** Most routes list their parameters when they reject one. The others ignore unknown ones, and reject invalid values. */
    @Test
    void hasTheParameters() {
        for (String route : document.routes()) {
            ResourceMethod method = resources.get(route);
            Set<String> documented = new TreeSet<>();
            (method == null ? List.of(route) : method.routes())
                    .forEach(each -> documented.addAll(document.parameters(each, "query")));
            Set<String> read = new TreeSet<>(method == null ? Set.of() : method.queryParameters());
            Optional<Set<String>> listed = list(ALLOWED, detail(route, "unknown=1"));
            if (listed.isPresent()) {
                read.addAll(listed.get());
            } else {
                documented.stream()
                        .filter(name -> detail(route, name + "=invalid").contains(name + " must be"))
                        .forEach(read::add);
            }
            compare(route + " query", documented, read);
        }
        assertNoDifferences();
    }

    /** A route that ignores unknown parameters does not tell which ones it reads. */
    @Test
    void hasEachParameterThatTheSourceReads() throws IOException {
        Set<String> read = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java/dev/paxoskv/node/server/api/rest"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                read.addAll(groups(LOOKUP, Files.readString(file)));
            }
        }
        assertThat(read).contains("token", "max_format");
        document.routes().forEach(route -> read.removeAll(document.parameters(route, "query")));
        assertThat(read).isEmpty();
    }

    @Test
    void hasTheFieldsOfRequests() {
        for (String route : document.routes()) {
            Map<String, String> documented = document.fields(document.request(route));
            Optional<Class<?>> body = Optional.ofNullable(resources.get(route)).flatMap(ResourceMethod::body);
            if (body.isPresent()) {
                compare(route + " request", documented, Fields.ofRequest(body.get()));
            } else if (!documented.isEmpty()) {
                compareWithRejections(route, documented);
            }
        }
        assertNoDifferences();
    }

    /** Puts an unknown field into each object of a request without a record. The error lists the known ones. */
    private void compareWithRejections(String route, Map<String, String> documented) {
        Set<String> accepted = new TreeSet<>();
        List<String> objects = new ArrayList<>(List.of(""));
        documented.forEach((name, type) -> {
            if (type.equals("object")) {
                objects.add(name + ".");
            }
        });
        for (String object : objects) {
            String body = "{\"unknown\":1}";
            for (String step : List.of(object.split("\\.", -1)).reversed()) {
                if (!step.isEmpty()) {
                    body = "{\"" + step.replace("[]", "") + "\":" + (step.endsWith("[]") ? "[" + body + "]" : body)
                            + "}";
                }
            }
            list(EXPECTED, send(route, "", body)).orElse(Set.of()).forEach(name -> accepted.add(object + name));
        }
        Set<String> names = new TreeSet<>(documented.keySet());
        names.removeIf(name -> name.endsWith("[]") || accepted.contains(name.replaceFirst("_base64$", "")));
        accepted.removeAll(documented.keySet());
        compare(route + " request", names, accepted);
    }

    @Test
    void hasTheFieldsOfAnswers() throws Exception {
        byte[] binary = {(byte) 0xff};
        store.dateWrites(1_000_000);
        writeAndExpireAsRoot("a".getBytes(UTF_8));
        put("a", "old");
        store.write(new DeleteRange("a".getBytes(UTF_8), new byte[0], false)).join();
        put("a", "new");
        store.write(new GrantLease(1, 3600)).join();
        store.write(new Put(binary, binary, 1, false, false, false)).join();
        for (String route : document.routes()) {
            JsonNode schema = document.answer(route);
            Optional<Class<?>> answer =
                    Optional.ofNullable(resources.get(route)).flatMap(ResourceMethod::answer);
            if (answer.isPresent()) {
                compareWithRecord(route + " answer", schema, answer.get());
            } else {
                Map<String, String> documented = document.fields(schema);
                if (!route.equals("GET /api/v1/kv")) {
                    // All routes share the schema of an entry, but only a list has sizes.
                    documented.keySet().removeIf(name -> name.equals("size") || name.endsWith("items[].size"));
                }
                documented.remove("items[].erased"); // this store has no undo history, so the records check it
                documented.remove("items[].user_hidden"); // the same, because the examples run without a login
                compare(route + " answer (see WITHOUT_RECORD)", documented, fieldsOfExamples(route));
            }
        }
        compareWithRecord("errors", document.schema("Problem"), ProblemDetails.class);
        assertNoDifferences();
    }

    /** Gives the history of a key both kinds of authors. */
    private void writeAndExpireAsRoot(byte[] key) {
        Principal root = Principal.ofCertificate("root");
        store.write(new GrantLease(2, 5)).join();
        long renewals = store.applied().leases().renewals();
        Stream.<Operation>of(
                        new Operation.AddUser("root", key),
                        new Operation.GrantRole("root", "root"),
                        new Operation.SwitchAuth(true),
                        new Operation.OnBehalf(root, new Put(key, key, 2, false, false, false)),
                        new Operation.LeaseTime(1, renewals),
                        new Operation.LeaseTime(1_000_000, renewals),
                        new Operation.OnBehalf(root, new Operation.SwitchAuth(false)))
                .forEach(operation -> store.write(operation).join());
    }

    /** The server streams these answers, and parses these requests, without the records of its clients. */
    @Test
    void hasTheFieldsOfTheRecordsThatOnlyClientsUse() throws Exception {
        compareWithRecords(document.answer("GET /api/v1/kv"), KeyPage.class, KeyCount.class, FolderPage.class);
        compareWithRecords(document.answer("GET /api/v1/history"), HistoryPage.class);
        compareWithRecords(document.answer("GET /api/v1/history/keys"), PastKeysPage.class);
        compareWithRecords(document.request("POST /api/v1/txn"), TxnBody.class);
        compareWithRecords(
                document.request("PUT /api/v1/admin/classes/{name}"),
                AdminWire.NewClass.class, // only by names: the server also accepts its limits as numbers
                AdminWire.ClassRule.class);
        compareWithRecords(document.answer("GET /api/v1/kv/{key}"), Entry.class, FolderPage.Item.class);
        Map<String, String> results = document.fields(document.answer("POST /api/v1/txn"));
        results.remove("results[].items[].size"); // only folders have sizes
        compare("TxnResult", results, Fields.ofAnswer(TxnResult.class, true));
        assertNoDifferences();
    }

    private void compareWithRecords(JsonNode schema, Class<?>... records) throws Exception {
        Map<String, String> fields = new TreeMap<>();
        for (Class<?> record : records) {
            fields.putAll(Fields.ofAnswer(record, true));
        }
        compare(records[0].getSimpleName(), document.fields(schema), fields);
    }

    private void compareWithRecord(String what, JsonNode schema, Class<?> record) throws Exception {
        compare(what, document.fields(schema), Fields.ofAnswer(record, true));
        Set<String> always = Fields.ofAnswer(record, false).keySet();
        for (String required : document.requiredFields(schema)) {
            int dot = required.lastIndexOf('.');
            if (!always.contains(required) && (dot < 0 || always.contains(required.substring(0, dot)))) {
                differences.add(what + ": " + required + " is required, but can be missing");
            }
        }
    }

    private Map<String, String> fieldsOfExamples(String route) throws IOException {
        Map<String, String> fields = new TreeMap<>();
        for (String example : WITHOUT_RECORD.getOrDefault(route, List.of())) {
            String target = example.replace("NOW", Long.toString(store.applied().revision()));
            String answer = route.startsWith("GET")
                    ? request().accept("application/json").get(target).asString()
                    : jsonRequest().body(TRANSACTION).post(target).asString();
            fields.putAll(Fields.ofJson(answer));
        }
        return fields;
    }

    @Test
    void isServed() {
        String served = request().get("/q/openapi").asString();
        document.routes().forEach(route -> assertThat(served).contains(route.split(" ", -1)[1] + ":"));
        request().get("/q/swagger-ui/").then().statusCode(200);
    }

    @Test
    void isServedInTheFormatThatTheClientAsksFor() {
        String yaml = request().get("/q/openapi").asString();
        var json = request().get("/q/openapi.json");
        assertThat(json.contentType()).startsWith("application/json");
        assertThat(json.asString()).startsWith("{").contains("\"/api/v1/cluster\"");
        assertThat(request().get("/q/openapi?format=JSON").asString()).isEqualTo(json.asString());
        assertThat(request().accept("application/json").get("/q/openapi").asString())
                .isEqualTo(json.asString());
        assertThat(request().accept("application/json").get("/q/openapi.yaml").asString())
                .isEqualTo(yaml);
        assertThat(request().get("/q/openapi.yml").asString()).isEqualTo(yaml);
    }

    private String detail(String route, String query) {
        store.reset();
        cluster.reset();
        return send(route, "?" + query, document.leastBody(route));
    }

    private static String send(String route, String query, String body) {
        String[] words = route.split(" ", -1);
        return jsonRequest()
                .body(words[0].equals("GET") ? "" : body)
                .request(words[0], words[1].replaceAll("\\{\\w+}", "1") + query)
                .asString();
    }

    private static Optional<Set<String>> list(Pattern pattern, String text) {
        return groups(pattern, text).stream().findFirst().map(names -> groups(Pattern.compile("(\\w+)"), names));
    }

    private static Set<String> groups(Pattern pattern, String text) {
        return new TreeSet<>(
                pattern.matcher(text).results().map(match -> match.group(1)).toList());
    }

    private void compare(String what, Map<String, String> documented, Map<String, String> inCode) {
        compare(what, documented.entrySet(), inCode.entrySet());
    }

    private void compare(String what, Collection<?> documented, Collection<?> inCode) {
        documented.stream()
                .filter(each -> !inCode.contains(each))
                .forEach(each -> differences.add(what + ": only in the document: " + each));
        inCode.stream()
                .filter(each -> !documented.contains(each))
                .forEach(each -> differences.add(what + ": only in the code: " + each));
    }

    private void assertNoDifferences() {
        assertThat(String.join("\n", differences)).isEmpty();
    }
}
