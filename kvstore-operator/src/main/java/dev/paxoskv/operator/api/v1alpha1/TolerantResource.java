package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonGetter;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A resource that can be read even if its spec or status does not fit the Java type. The schemas admit such values, for
 * example an empty quantity, and one exception would end the informer for all resources of the kind.
 *
 * <p>An unreadable part is null, so check {@link #problem} first. It keeps its JSON, because the framework copies resources,
 * and computes patches, by serializing them. This hides the types from the generator of the schemas, so each kind names
 * them with {@code SchemaSwap}.
 */
public abstract class TolerantResource<S, T> extends CustomResource<S, T> {

    private static final long serialVersionUID = 1;

    private transient Parsed.@Nullable Failure<S> specFailure;
    private transient Parsed.@Nullable Failure<T> statusFailure;

    TolerantResource() {}

    /** Names a field that cannot be read. Empty if the whole resource was read. */
    public final Optional<String> problem() {
        Parsed.Failure<?> failure = statusFailure == null ? specFailure : statusFailure;
        return failure == null ? Optional.empty() : Optional.of(failure.problem());
    }

    /** Whether there is a status that cannot be read. */
    public final boolean hasUnreadableStatus() {
        return statusFailure != null;
    }

    @JsonSetter("spec")
    @JsonDeserialize(using = Parsed.Deserializer.class)
    final void readSpec(@Nullable Parsed<S> parsed) {
        specFailure = parsed instanceof Parsed.Failure<S> failure ? failure : null;
        setSpec(parsed instanceof Parsed.Value<S>(S value) ? value : null);
    }

    @JsonGetter("spec")
    @Nullable Object writtenSpec() {
        return specFailure == null ? getSpec() : specFailure.json();
    }

    @JsonSetter("status")
    @JsonDeserialize(using = Parsed.Deserializer.class)
    final void readStatus(@Nullable Parsed<T> parsed) {
        statusFailure = parsed instanceof Parsed.Failure<T> failure ? failure : null;
        setStatus(parsed instanceof Parsed.Value<T>(T value) ? value : null);
    }

    @JsonGetter("status")
    @Nullable Object writtenStatus() {
        return statusFailure == null ? getStatus() : statusFailure.json();
    }
}
