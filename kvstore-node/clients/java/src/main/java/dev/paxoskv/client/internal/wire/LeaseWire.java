package dev.paxoskv.client.internal.wire;

import java.util.List;

/** The bodies and answers below {@code /leases}. Times are in seconds. */
public final class LeaseWire {
    private LeaseWire() {}

    /** An empty id lets the server choose one. */
    @Texts
    public record Grant(@AlsoNumber(floating = true) String ttl, String id) {}

    public record Granted(String id, long ttl) {}

    public record Renewed(long ttl) {}

    public record Ids(long revision, List<String> leases) {}
}
