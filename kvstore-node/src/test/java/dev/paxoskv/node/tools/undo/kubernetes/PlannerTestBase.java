package dev.paxoskv.node.tools.undo.kubernetes;

import static dev.paxoskv.node.tools.undo.kubernetes.Manifest.claim;
import static dev.paxoskv.node.tools.undo.kubernetes.Manifest.statefulSet;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.tools.undo.kubernetes.UndoPlan.Outcome;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Two states in memory, and the plans for them. */
abstract class PlannerTestBase {
    static final Instant TIME = Instant.parse("2026-03-01T12:00:00Z");
    static final Manifest SHOP = Manifest.namespace("shop");
    static final Manifest CRD = Manifest.crd("widgets.example.com");
    static final Manifest WIDGET = Manifest.of("Widget", "example.com/widgets/shop/w");
    static final Manifest WEB = Manifest.of("Deployment", "deployments/shop/web");
    static final Manifest SECRET = Manifest.of("Secret", "secrets/shop/s");
    static final Manifest DB = statefulSet("shop/db");
    static final Manifest DATA = claim("shop/data-db-0", "pv-1");
    static final NamespaceOrCrd NAMESPACE = NamespaceOrCrd.namespace("/registry", "shop");
    static final NamespaceOrCrd DEFINITION = NamespaceOrCrd.crd("/registry", "widgets.example.com");

    final Store then = new Store();
    final Store now = new Store();
    long revision;

    static final class Store implements KeyReader {
        final TreeMap<String, KeyValue> keys = new TreeMap<>();
        final Map<String, Long> deletions = new HashMap<>();
        final List<String> valuesRead = new ArrayList<>();
        int ranges;

        void put(String key, String value, long created, long lease) {
            keys.put(key, new KeyValue(key.getBytes(UTF_8), value.getBytes(UTF_8), created, created, 1, lease));
        }

        @Override
        public Iterator<KeyValue> range(byte[] from, byte[] to, boolean withValues) {
            Map<String, KeyValue> found = keys.subMap(text(from), text(to));
            ranges++;
            valuesRead.addAll(withValues ? found.keySet() : List.of());
            return found.values().stream()
                    .map(each -> withValues ? each : each.withoutValue())
                    .iterator();
        }

        @Override
        public boolean isDeletedAfter(byte[] key, long revision) {
            return deletions.getOrDefault(text(key), 0L) > revision;
        }
    }

    static String text(byte[] bytes) {
        return new String(bytes, UTF_8);
    }

    void deleted(Manifest... objects) {
        for (Manifest each : objects) {
            then.put(each.key(), each.value(), ++revision, 0);
        }
    }

    void created(Manifest... objects) {
        for (Manifest each : objects) {
            now.put(each.key(), each.value(), ++revision, 0);
        }
    }

    void untouched(Manifest... objects) {
        for (Manifest each : objects) {
            deleted(each);
            now.put(each.key(), each.value(), revision, 0);
        }
    }

    UndoPlan plan(NamespaceOrCrd target) {
        return Planner.plan(target, 42, then, now, TIME, _ -> {});
    }

    /** Returns a line for each stage, with a plus between the keys of a group. */
    List<String> stages(NamespaceOrCrd target) {
        return plan(target).stages().stream()
                .map(stage -> stage.groups().stream()
                        .map(group -> group.stream()
                                .map(key -> text(key).substring(target.prefix().length))
                                .collect(Collectors.joining("+")))
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    static String stage(Manifest... objects) {
        return List.of(objects).stream().map(Manifest::path).collect(Collectors.joining(" "));
    }

    String losses(NamespaceOrCrd target) {
        return String.join("\n", plan(target).losses());
    }

    String warnings(NamespaceOrCrd target) {
        return plan(target).warnings().stream().map(each -> each.line(2)).collect(Collectors.joining("\n"));
    }

    void assertRefused(NamespaceOrCrd target, String... parts) {
        assertThatThrownBy(() -> plan(target)).isInstanceOf(Refusal.class).hasMessageContainingAll(parts);
    }

    /** Checks that the plan for the namespace writes an object, and has no loss. */
    void assertRestored(Manifest object) {
        assertThat(losses(NAMESPACE)).isEmpty();
        assertThat(isWritten(object)).as(object.path()).isTrue();
    }

    /** Checks that it omits an object for a reason. */
    void assertLost(Manifest object, String reason) {
        assertThat(losses(NAMESPACE)).contains(placeOf(object) + ": " + reason);
        assertThat(isWritten(object)).as(object.path()).isFalse();
    }

    /** Checks that it writes an object, but counts it as lost. */
    void assertBroken(Manifest object, String reason) {
        assertThat(plan(NAMESPACE).losses())
                .anyMatch(line -> line.startsWith(placeOf(object) + " in working order") && line.endsWith(reason));
        assertThat(plan(NAMESPACE).counts().get(placeOf(object).resource())).containsKey(Outcome.LOST);
        assertThat(isWritten(object)).as(object.path()).isTrue();
    }

    boolean isWritten(Manifest object) {
        return stages(NAMESPACE).stream()
                .anyMatch(stage -> List.of(stage.split("[ +]", -1)).contains(object.path()));
    }

    private static ObjectKey placeOf(Manifest object) {
        return Objects.requireNonNull(NAMESPACE.registry().parse(object.key().getBytes(UTF_8)));
    }
}
