package dev.paxoskv.node.data.codec;

/**
 * A log command of a newer version, with a version, operation or field that this node does not know. Skipping it would make
 * the state differ from that of the other members, so the node stops until it is upgraded.
 */
public final class UnknownCommandException extends RuntimeException {
    /** Creates the exception with a description of the unknown part. */
    public UnknownCommandException(String what) {
        super(what
                + ". A newer version wrote this command: upgrade this node. Until then it cannot"
                + " run, because skipping the command would make its state differ from that of the other members");
    }
}
