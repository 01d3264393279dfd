package dev.paxoskv.operator.plan;

import org.jspecify.annotations.Nullable;

/**
 * The storage class of a claim. Only a change of the spec outdates it. A claim may also differ from the spec because a user,
 * a restore of objects or a webhook chose its class, and then its successor might differ again.
 *
 * @param actual the class that the claim has
 * @param requested the class of the spec for which it was created or adopted; null if none is recorded
 */
public record ClaimClass(String actual, @Nullable String requested) {

    /** Stands for an omitted class. The empty name does not: it selects volumes without a class. */
    public static final String DEFAULT = "(default)";

    /** The value for a field {@code storageClassName}. */
    public static String nameOf(@Nullable String storageClassName) {
        return storageClassName == null ? DEFAULT : storageClassName;
    }

    /**
     * The class of the spec for which an older operator created a claim template. It left no record, and a webhook may have
     * changed the template. But the class of its spec could not change.
     *
     * @param isSameSpec whether the spec is still the one that the older operator saw
     */
    public static String ofOlderTemplate(@Nullable String inTemplate, @Nullable String inSpec, boolean isSameSpec) {
        return nameOf(isSameSpec ? inSpec : inTemplate);
    }

    /** Whether a new claim may get another class, because the spec has changed. */
    boolean isSuperseded(String wanted) {
        return requested != null && !requested.equals(wanted) && !actual.equals(wanted);
    }

    /** Whether its data must move. A spec without a class accepts every volume. */
    public boolean isOutdated(String wanted) {
        return !wanted.equals(DEFAULT) && isSuperseded(wanted);
    }

    /** Whether it stays, although the spec names another class. */
    public boolean isTolerated(String wanted) {
        return !wanted.equals(DEFAULT) && !actual.equals(wanted) && !isSuperseded(wanted);
    }
}
