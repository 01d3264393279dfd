package dev.paxoskv.operator.dependent;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.MetadataSpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The labels and annotations of {@code spec.commonMetadata}. A value that an object has from elsewhere wins. Each object lists
 * the keys that it got from here, so that they can be changed and removed in objects that are never rendered again.
 */
public record CommonMetadata(Map<String, String> labels, Map<String, String> annotations) {

    private static final String LABEL_KEYS = "paxoskv.dev/common-labels";
    private static final String ANNOTATION_KEYS = "paxoskv.dev/common-annotations";

    /** Reads the spec. */
    public static CommonMetadata of(PaxosKVCluster cluster) {
        MetadataSpec spec = cluster.getSpec().commonMetadata();
        return spec == null
                ? new CommonMetadata(Map.of(), Map.of())
                : new CommonMetadata(sorted(spec.labels()), sorted(spec.annotations()));
    }

    /** Leaves out the annotation with which the operator keeps Argo CD from deleting a volume. */
    CommonMetadata forClaims() {
        Map<String, String> others = sorted(annotations);
        others.remove(Names.ARGO_SYNC_OPTIONS);
        return new CommonMetadata(labels, others);
    }

    /** Brings the metadata of an object up to date. */
    public void applyTo(ObjectMeta object) {
        Map<String, String> newLabels = sorted(object.getLabels());
        Map<String, String> newAnnotations = sorted(object.getAnnotations());
        replace(newLabels, labels, newAnnotations, LABEL_KEYS);
        replace(newAnnotations, annotations, newAnnotations, ANNOTATION_KEYS);
        object.setLabels(newLabels);
        object.setAnnotations(newAnnotations);
    }

    private static void replace(
            Map<String, String> target, Map<String, String> wanted, Map<String, String> lists, String list) {
        String before = lists.remove(list);
        if (before != null) {
            Stream.of(before.split(",", -1)).forEach(target::remove);
        }
        List<String> added =
                wanted.keySet().stream().filter(key -> !target.containsKey(key)).toList();
        wanted.forEach(target::putIfAbsent);
        if (!added.isEmpty()) {
            lists.put(list, String.join(",", added));
        }
    }

    private static Map<String, String> sorted(@Nullable Map<String, String> map) {
        return map == null ? new TreeMap<>() : new TreeMap<>(map);
    }
}
