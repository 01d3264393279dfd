package dev.paxoskv.node.server.api.etcd;

import com.google.protobuf.Message;
import dev.paxoskv.etcd.TxnRequest;
import dev.paxoskv.node.server.admission.CallMemory;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.RequestSize;
import io.grpc.StatusRuntimeException;

/**
 * Limits the elements of all lists in a request, at any depth. A parser counts each element before it creates it, because an element
 * of two bytes becomes objects of up to a hundred times that size.
 *
 * @param ofTransaction the conditions and operations of a transaction, including nested ones
 * @param ofOthers the elements of any other request
 */
public record ElementLimits(int ofTransaction, int ofOthers) {
    public static ElementLimits of(RequestSize largest, int ofOthers) {
        return new ElementLimits(Limits.DEFAULT.with(largest).maxTxnTotalOperations(), ofOthers);
    }

    /** Begins the count for one request with the type of this message. */
    public Count count(Message type) {
        boolean isTransaction = type instanceof TxnRequest;
        return new Count(isTransaction, isTransaction ? ofTransaction : ofOthers);
    }

    /** The elements that a parser has found so far. */
    public static final class Count {
        private final boolean isTransaction;
        private final int limit;
        private long elements;

        private Count(boolean isTransaction, int limit) {
            this.isTransaction = isTransaction;
            this.limit = limit;
        }

        /**
         * Counts more elements.
         *
         * @throws StatusRuntimeException if they exceed the limit
         */
        public void add(int more) {
            elements += more;
            if (elements > limit) {
                throw isTransaction
                        ? EtcdErrors.of(ErrorCode.TOO_MANY_OPERATIONS)
                        : EtcdErrors.invalid("the lists of the request have more than " + limit
                                + " elements; send fewer, or raise the heap of the node");
            }
        }

        /** The approximate heap for their objects. */
        public long bytes() {
            return elements * CallMemory.ELEMENT_BYTES;
        }
    }
}
