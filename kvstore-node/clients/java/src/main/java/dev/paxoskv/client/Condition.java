package dev.paxoskv.client;

import dev.paxoskv.client.internal.wire.TxnBody;
import dev.paxoskv.client.model.Bytes;

/**
 * A condition of a transaction, such as {@code Condition.key("color").modRevision(EQUAL, 5)}. For a key that does not exist,
 * the numbers are 0, and no condition on the value holds. Immutable.
 */
public final class Condition {
    private final TxnBody.Condition wire;

    private Condition(TxnBody.Condition wire) {
        this.wire = wire;
    }

    public static Subject key(String key) {
        return key(Bytes.of(key));
    }

    public static Subject key(Bytes key) {
        return new Subject(Arguments.key(key));
    }

    TxnBody.Condition wire() {
        return wire;
    }

    /** Compares the stored state, on the left, with an argument. */
    public enum Operator {
        EQUAL("="),
        NOT_EQUAL("!="),
        LESS("<"),
        GREATER(">");

        private final String sign;

        Operator(String sign) {
            this.sign = sign;
        }
    }

    /** The key of a condition. */
    public static final class Subject {
        private final Bytes key;

        private Subject(Bytes key) {
            this.key = key;
        }

        public Condition isAbsent() {
            return version(Operator.EQUAL, 0);
        }

        public Condition isPresent() {
            return version(Operator.GREATER, 0);
        }

        public Condition version(Operator operator, long version) {
            return new Condition(new TxnBody.Condition(key, operator.sign, version, null, null, null, null));
        }

        public Condition createRevision(Operator operator, long revision) {
            return new Condition(new TxnBody.Condition(key, operator.sign, null, revision, null, null, null));
        }

        public Condition modRevision(Operator operator, long revision) {
            return new Condition(new TxnBody.Condition(key, operator.sign, null, null, revision, null, null));
        }

        public Condition lease(Operator operator, String id) {
            return new Condition(new TxnBody.Condition(key, operator.sign, null, null, null, id, null));
        }

        public Condition value(Operator operator, String value) {
            return value(operator, Bytes.of(value));
        }

        public Condition value(Operator operator, Bytes value) {
            return new Condition(new TxnBody.Condition(key, operator.sign, null, null, null, null, value));
        }
    }
}
