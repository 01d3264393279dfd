package dev.paxoskv.operator.observe;

import dev.paxoskv.client.internal.wire.AdminWire;

/**
 * What keeps a node from serving, as far as the operator acts on it.
 *
 * @param progress a text for users that changes while a snapshot advances; empty without a snapshot
 */
public record NodeDetail(Code code, String progress) {

    /** The detail of a node that serves, does not answer, or has a cause that the operator does not know. */
    public static final NodeDetail OTHER = new NodeDetail(Code.OTHER, "");

    private static final NodeDetail VOLUME_FULL = new NodeDetail(Code.VOLUME_FULL, "");

    /** The values of {@code detail_code}. */
    public enum Code {
        VOLUME_FULL,
        RECEIVING_SNAPSHOT,
        OTHER
    }

    static NodeDetail of(AdminWire.Status status) {
        return switch (status.detailCode()) {
            case "volume_full" -> VOLUME_FULL;
            case "receiving_snapshot" ->
                new NodeDetail(
                        Code.RECEIVING_SNAPSHOT,
                        status.snapshotReceivedBytes() + " bytes received, " + status.snapshotInstalledBytes()
                                + " installed");
            case null, default -> OTHER;
        };
    }
}
