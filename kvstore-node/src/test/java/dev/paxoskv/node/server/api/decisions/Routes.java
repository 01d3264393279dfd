package dev.paxoskv.node.server.api.decisions;

import dev.paxoskv.node.server.api.rest.openapi.Document;
import dev.paxoskv.node.server.port.EtcdServer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The gRPC methods that a node serves to clients, and the operations of the OpenAPI document. {@code OpenApiTest} checks
 * that the document has all routes of the code.
 */
final class Routes {
    /** Whether a row calls the route, by the name of the route. */
    private final Map<String, Predicate<Row>> routes = new TreeMap<>();

    Routes(EtcdServer server) {
        server.served().services().stream()
                .flatMap(service -> service.getMethods().stream())
                .map(method -> method.getMethodDescriptor().getFullMethodName())
                .forEach(name ->
                        routes.put(name, row -> name.endsWith("." + row.etcd().method())));
        for (String operation : new Document().routes()) {
            Pattern request =
                    Pattern.compile(operation.replace("{key}", "[^?]+").replaceAll("\\{\\w+}", "[^/?]+") + "(\\?.*)?");
            routes.put(
                    operation,
                    row -> request.matcher(
                                    row.rest().method() + " " + row.rest().target())
                            .matches());
        }
    }

    /** Returns the names of the routes that none of the rows calls. */
    List<String> missingIn(List<Row> rows) {
        return routes.entrySet().stream()
                .filter(route -> rows.stream().noneMatch(route.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the first row of each route, in the order of the table. */
    List<Row> firstRows(List<Row> rows) {
        Set<Row> first = new HashSet<>();
        routes.values().forEach(calls -> rows.stream().filter(calls).findFirst().ifPresent(first::add));
        return rows.stream().filter(first::contains).toList();
    }
}
