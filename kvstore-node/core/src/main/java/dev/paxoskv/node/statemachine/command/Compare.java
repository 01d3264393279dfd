package dev.paxoskv.node.statemachine.command;

import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.util.Arrays;

/**
 * A condition of a transaction: compares the {@code target} of a key with a number or a value. With a range end, the
 * condition must hold for every key in the range. For a key that does not exist, version, revisions and lease are 0, and a
 * condition on its value is always false.
 *
 * @param rangeEnd empty for a single key; see {@link Operation.Range}
 * @param number the number to compare with, unless the target is the value
 * @param value the value to compare with if the target is the value, else empty
 */
public record Compare(byte[] key, byte[] rangeEnd, Target target, Result result, long number, byte[] value) {

    private static final byte[] NONE = new byte[0];

    /** The compared property of a key. */
    public enum Target {
        VERSION,
        CREATE_REVISION,
        MOD_REVISION,
        VALUE,
        LEASE
    }

    /** The relation that makes the condition true. */
    public enum Result {
        EQUAL,
        GREATER,
        LESS,
        NOT_EQUAL;

        boolean holds(int order) {
            return switch (this) {
                case EQUAL -> order == 0;
                case GREATER -> order > 0;
                case LESS -> order < 0;
                case NOT_EQUAL -> order != 0;
            };
        }
    }

    /** Returns a condition on a number. */
    public static Compare number(byte[] key, Target target, Result result, long number) {
        return new Compare(key, NONE, target, result, number, NONE);
    }

    /** Returns a condition on the value. */
    public static Compare value(byte[] key, Result result, byte[] value) {
        return new Compare(key, NONE, Target.VALUE, result, 0, value);
    }

    /** Returns this condition for all keys from its key to the given end. */
    public Compare withRangeEnd(byte[] end) {
        return new Compare(key, end, target, result, number, value);
    }

    /** Returns whether the condition holds for the current version of a cursor. Reads the value only if necessary. */
    public boolean holdsFor(VersionCursor at) {
        return target == Target.VALUE ? holdsFor(at.version()) : holdsFor(at.info());
    }

    public boolean holdsFor(Version version) {
        return target == Target.VALUE
                ? result.holds(Arrays.compareUnsigned(version.value(), value))
                : holdsFor(version.info());
    }

    /** Whether a condition on a number holds. */
    public boolean holdsFor(VersionInfo info) {
        long actual = switch (target) {
            case VERSION -> info.version();
            case CREATE_REVISION -> info.createRevision();
            case MOD_REVISION -> info.modRevision();
            case LEASE -> info.lease();
            case VALUE -> throw new IllegalStateException("a condition on the value needs the value");
        };
        return result.holds(Long.compare(actual, number));
    }

    public boolean holdsForMissingKey() {
        return target != Target.VALUE && result.holds(Long.compare(0, number));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Compare that
                && target == that.target
                && result == that.result
                && number == that.number
                && Arrays.equals(key, that.key)
                && Arrays.equals(rangeEnd, that.rangeEnd)
                && Arrays.equals(value, that.value);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * Arrays.hashCode(key) + Arrays.hashCode(value)) + Long.hashCode(number);
    }
}
