package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.server.replica.request.Failures;

/** A {@link NodeStatus#detail() detail} that programs such as the operator act on. Its code is stable, and its text is not. */
public sealed interface DetailCode {

    /** The name for programs. */
    String code();

    /** The sentence for users. */
    String text();

    /** The node cannot write its log, and serves only stale reads. */
    record VolumeFull() implements DetailCode {
        @Override
        public String code() {
            return "volume_full";
        }

        @Override
        public String text() {
            return "the volume of this node is full";
        }
    }

    /** The node needs a snapshot. The numbers are those of its best attempt, so a transfer that fails again adds nothing. */
    record ReceivingSnapshot(long receivedBytes, long installedBytes) implements DetailCode {
        @Override
        public String code() {
            return "receiving_snapshot";
        }

        @Override
        public String text() {
            return Failures.LAGGING + ": " + receivedBytes + " bytes received, " + installedBytes + " installed";
        }
    }
}
