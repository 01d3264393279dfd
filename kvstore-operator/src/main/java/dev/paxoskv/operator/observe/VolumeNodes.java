package dev.paxoskv.operator.observe;

import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.VolumeNodeAffinity;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides whether a volume is lost with its nodes. A volume of a zone or a pool is not, because these get new nodes. */
final class VolumeNodes {

    /** The field with the name of a node. */
    static final String NAME = "metadata.name";

    /** Labels that name one node, such as {@code openebs.io/nodename} and {@code topology.topolvm.io/node}. */
    private static final Pattern PER_NODE = Pattern.compile("(?i)(.*/)?(host|node)([-_]?(name|id))?");

    private VolumeNodes() {}

    /**
     * Whether each alternative of the affinity names its nodes, and none of these exists.
     *
     * @param exists whether a node has this value of a label, or of {@link #NAME}
     */
    static boolean areGone(@Nullable VolumeNodeAffinity affinity, BiPredicate<String, String> exists) {
        List<NodeSelectorTerm> terms = affinity == null || affinity.getRequired() == null
                ? List.of()
                : affinity.getRequired().getNodeSelectorTerms();
        return !terms.isEmpty() && terms.stream().allMatch(term -> areGone(term, exists));
    }

    /** A node that has registered again lacks the label of a storage driver until the driver runs. So its name counts too. */
    private static boolean areGone(NodeSelectorTerm term, BiPredicate<String, String> exists) {
        List<NodeSelectorRequirement> named = Stream.concat(
                        term.getMatchFields().stream().filter(field -> NAME.equals(field.getKey())),
                        term.getMatchExpressions().stream()
                                .filter(label ->
                                        PER_NODE.matcher(label.getKey()).matches()))
                .filter(nodes ->
                        "In".equals(nodes.getOperator()) && !nodes.getValues().contains("true"))
                .toList();
        return !named.isEmpty()
                && named.stream()
                        .allMatch(nodes -> nodes.getValues().stream()
                                .noneMatch(value -> exists.test(nodes.getKey(), value) || exists.test(NAME, value)));
    }
}
