package dev.paxoskv.node.server.config;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.platform.input.JsonInput;
import dev.paxoskv.node.platform.input.TextReader;
import dev.paxoskv.node.platform.network.Address;
import dev.paxoskv.node.server.config.Topology.Addresses;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A cluster as a JSON file: a list with an object for each node. It has the data directory ({@code "data"}, or its alias
 * {@code "badger"}), the peer address ({@code "rpc"}) and the HTTP address ({@code "store"}). The client gRPC address
 * ({@code "grpc"}) is optional; by default it follows from the peer address. The index of a node is its position in the
 * list; its label is the index + 1.
 */
final class ClusterFile {
    private static final Set<String> FIELDS = Set.of("data", "badger", "rpc", "store", "grpc");
    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
    private static final String DUPLICATE = "Duplicate field ";
    private static final int MAX_CHARS = 1 << 20;

    private final Path file;

    private ClusterFile(Path file) {
        this.file = file;
    }

    /**
     * Reads the node at this index.
     *
     * @param data overrides the data directory of the file, if present
     * @throws ConfigException if the file cannot be read or is invalid, or if the index does not exist
     */
    static Topology read(Path file, int index, @Nullable Path data) {
        return new ClusterFile(file).topology(index, data);
    }

    private Topology topology(int index, @Nullable Path data) {
        JsonNode list = parsed();
        if (!list.isArray() || list.isEmpty()) {
            throw wrong("is not a list of nodes, such as [{\"data\": \"n1\", \"rpc\": \"localhost:3000\", \"store\":"
                    + " \"localhost:4000\"}]");
        }
        if (index < 0 || index >= list.size()) {
            throw wrong("lists " + list.size() + " nodes, so the index must be 0 to " + (list.size() - 1) + ", got "
                    + index);
        }
        List<Addresses> nodes = new ArrayList<>();
        for (int i = 0; i < list.size(); i++) {
            nodes.add(addresses(list.get(i), i));
        }
        Path directory = data != null ? data : Path.of(directory(list.get(index), index));
        return new Topology(index + 1, directory, nodes);
    }

    private JsonNode parsed() {
        try {
            return JSON.readTree(TextReader.readString(file, MAX_CHARS));
        } catch (JsonProcessingException broken) {
            throw wrong(problemOf(broken));
        } catch (NoSuchFileException missing) {
            throw wrong("cannot be read: it does not exist");
        } catch (AccessDeniedException denied) {
            throw wrong("cannot be read: permission denied");
        } catch (IOException unreadable) {
            throw wrong("cannot be read: " + unreadable.getMessage());
        }
    }

    private static String problemOf(JsonProcessingException broken) {
        JsonLocation location = broken.getLocation();
        String line = location == null ? "" : " at line " + location.getLineNr();
        String problem = broken.getOriginalMessage();
        if (problem.startsWith(DUPLICATE)) {
            return "has the field " + problem.substring(DUPLICATE.length()) + " twice" + line
                    + "; remove one. If the node has run with this file, keep the last one";
        }
        return "is not JSON: " + JsonInput.cause(broken) + line;
    }

    private Addresses addresses(JsonNode node, int index) {
        if (!node.isObject()) {
            throw wrong("has at index " + index + " a value that is not an object: " + node);
        }
        for (Iterator<String> names = node.fieldNames(); names.hasNext(); ) {
            String name = names.next();
            if (!FIELDS.contains(name)) {
                throw wrong("has at index " + index + " an unknown field \"" + name
                        + "\"; expected data, rpc, store or grpc");
            }
        }
        directory(node, index);
        Addresses all = Addresses.fromPeer(index + 1, address(node, index, "rpc"));
        if (node.has("store")) {
            all = all.withHttp(address(node, index, "store"));
        }
        return node.has("grpc") ? all.withGrpc(address(node, index, "grpc")) : all;
    }

    private String directory(JsonNode node, int index) {
        if (node.has("data") && node.has("badger")) {
            throw wrong("has at index " + index + " both \"data\" and its alias \"badger\"; remove one of them");
        }
        return text(node, index, node.has("badger") ? "badger" : "data");
    }

    private Address address(JsonNode node, int index, String name) {
        return Address.parse(text(node, index, name), "\"" + name + "\" at index " + index + " of " + file);
    }

    private String text(JsonNode node, int index, String name) {
        JsonNode value = node.path(name);
        if (!value.isTextual() || value.textValue().isEmpty()) {
            throw wrong("has at index " + index + " an invalid or missing \"" + name + "\"");
        }
        return value.textValue();
    }

    private ConfigException wrong(String what) {
        return new ConfigException("the cluster file " + file + " " + what);
    }
}
