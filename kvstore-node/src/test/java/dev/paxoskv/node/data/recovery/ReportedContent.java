package dev.paxoskv.node.data.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.statemachine.Lease;
import dev.paxoskv.node.statemachine.Quota;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.Role;
import dev.paxoskv.node.statemachine.User;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.command.RequestClass;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Locale;

/** Describes a whole state in the JSON that {@code src/test/resources/released/record} collects from the REST API. */
final class ReportedContent {
    private static final byte[] ALL = {0};

    private ReportedContent() {}

    static ObjectNode of(ReadView view) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("revision", Long.toString(view.revision()))
                .put("compact_revision", Long.toString(view.compactRevision()))
                .put("auth_enabled", view.auth().isEnabled());
        ArrayNode revisions = json.putArray("revisions");
        for (long at = view.compactRevision(); at <= view.revision(); at++) {
            ArrayNode items = revisions.addArray();
            ((RangeReply) view.range(Range.of(ALL, ALL).withRevision(at)))
                    .kvs()
                    .forEach(entry -> describe(entry, items.addObject()));
        }
        ArrayNode leases = json.putArray("leases");
        view.leases().all().stream()
                .sorted(Comparator.comparingLong(Lease::id))
                .forEach(lease -> describe(lease, leases.addObject()));
        ArrayNode users = json.putArray("users");
        view.auth().users().values().forEach(user -> describe(user, users.addObject()));
        ArrayNode roles = json.putArray("roles");
        view.auth().roles().values().forEach(role -> describe(role, roles.addObject()));
        ArrayNode quotas = json.putArray("quotas");
        view.quotas().forEach(quota -> describe(quota, quotas.addObject()));
        view.classes()
                .all()
                .forEach(
                        each -> describe(each, json.withArrayProperty("classes").addObject()));
        return json;
    }

    private static void describe(RequestClass rule, ObjectNode json) {
        json.put("name", rule.name())
                .put("weight", rule.weight())
                .put("max_requests_per_second", Long.toString(rule.maxRequestsPerSecond()))
                .put("max_bytes_per_second", Long.toString(rule.maxBytesPerSecond()));
        rule.users().forEach(json.putArray("users")::add);
        rule.roles().forEach(json.putArray("roles")::add);
        ArrayNode prefixes = json.putArray("prefixes");
        rule.prefixes().forEach(prefix -> prefixes.add(new String(prefix, UTF_8)));
    }

    private static void describe(KeyValue entry, ObjectNode json) {
        putBytes(json, "key", entry.key());
        putBytes(json, "value", entry.value());
        json.put("create_revision", Long.toString(entry.createRevision()))
                .put("mod_revision", Long.toString(entry.modRevision()))
                .put("version", Long.toString(entry.version()));
        if (entry.lease() != 0) {
            json.put("lease", HexFormat.of().toHexDigits(entry.lease()));
        }
    }

    private static void describe(Lease lease, ObjectNode json) {
        ArrayNode keys = json.put("id", HexFormat.of().toHexDigits(lease.id()))
                .put("ttl", Long.toString(lease.ttl()))
                .putArray("keys");
        lease.keys().forEach(key -> putBytes(keys.addObject(), "key", key));
    }

    private static void describe(User user, ObjectNode json) {
        ArrayNode roles = json.put("name", user.name())
                .put("has_password", user.password().length > 0)
                .putArray("roles");
        user.roles().forEach(roles::add);
    }

    private static void describe(Role role, ObjectNode json) {
        ArrayNode permissions = json.put("name", role.name()).putArray("permissions");
        for (Permission permission : role.effective()) {
            ObjectNode each = permissions.addObject();
            each.put("access", permission.access().name().toLowerCase(Locale.ROOT));
            byte[] end = permission.rangeEnd();
            putBytes(each, end.length == 0 ? "key" : "start", permission.key());
            if (end.length > 0 && !Arrays.equals(end, ALL)) {
                putBytes(each, "end", end);
            }
        }
    }

    private static void describe(Quota quota, ObjectNode json) {
        putBytes(json, "prefix", quota.prefix());
        json.put("max_keys", Long.toString(quota.maxKeys()))
                .put("max_bytes", Long.toString(quota.maxBytes()))
                .put("keys", Long.toString(quota.keys()))
                .put("bytes", Long.toString(quota.bytes()))
                .put("in_force", quota.isCounted());
    }

    private static void putBytes(ObjectNode json, String name, byte[] bytes) {
        String text = new String(bytes, UTF_8);
        if (Arrays.equals(text.getBytes(UTF_8), bytes)) {
            json.put(name, text);
        } else {
            json.put(name + "_base64", Base64.getEncoder().encodeToString(bytes));
        }
    }
}
