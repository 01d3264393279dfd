package dev.paxoskv.node.api.rest.request;

import dev.paxoskv.node.api.rest.v1.KeyRoutes;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;

/** The deprecated aliases of parameters and fields. Programs that were written against a release use them. */
public final class DeprecatedNames {
    /** The alias of {@link KeyRoutes#KEY_PARAMETER}. */
    public static final String KEY_PARAMETER = "key_b64";

    /** Fields of responses, each with its alias. */
    private static final List<Map.Entry<String, String>> FIELDS = List.of(
            Map.entry("commit_index", "chosen_slot"),
            Map.entry("applied_index", "applied_slot"),
            Map.entry("durable_index", "durable_slot"),
            Map.entry("log_index", "slot"),
            Map.entry("config_committed", "settled"),
            Map.entry("connected", "heard"));

    private DeprecatedNames() {}

    /** Adds the aliases of its fields to an object that describes the cluster, and returns this object. */
    public static JsonObject addTo(JsonObject json) {
        for (Map.Entry<String, String> field : FIELDS) {
            if (json.containsKey(field.getKey())) {
                json.put(field.getValue(), json.getValue(field.getKey()));
            }
        }
        return json;
    }

    /** Returns the parameter that a name in a query stands for. */
    public static String parameter(String name) {
        return name.equals(KEY_PARAMETER) ? KeyRoutes.KEY_PARAMETER : name;
    }
}
