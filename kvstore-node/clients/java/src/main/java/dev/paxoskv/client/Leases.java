package dev.paxoskv.client;

import dev.paxoskv.client.error.NotFoundException;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.lease.LeaseCalls;
import dev.paxoskv.client.internal.lease.LeaseRenewal;
import dev.paxoskv.client.internal.wire.LeaseWire;
import dev.paxoskv.client.model.LeaseInfo;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Leases, which delete their keys when they are no longer renewed. A TTL is rounded up to seconds, at least 2. Thread-safe. */
public final class Leases {
    private final RestClient rest;
    private final Resources resources;

    Leases(RestClient rest, Resources resources) {
        this.rest = rest;
        this.resources = resources;
    }

    /** Grants a lease, and renews it until it is closed. */
    public Lease hold(Duration ttl) {
        return Lease.of(rest, resources, LeaseRenewal.hold(rest, Arguments.seconds(ttl), rest.callLimit()), false);
    }

    /** Grants a lease that the client does not renew, and returns its id. */
    public String grant(Duration ttl) {
        return request(ttl).id();
    }

    /** Fails like a read, because a lease whose id was lost has no keys, and expires. */
    private LeaseWire.Granted request(Duration ttl) {
        return rest.send(LeaseCalls.grant(Arguments.seconds(ttl)).readOnly(), LeaseWire.Granted.class);
    }

    /**
     * Renews a lease once, and returns its TTL.
     *
     * @throws NotFoundException if it has ended
     */
    public Duration renew(String id) {
        return Duration.ofSeconds(rest.send(LeaseCalls.renew(Arguments.inPath(id)), LeaseWire.Renewed.class)
                .ttl());
    }

    /** Ends a lease and deletes its keys. Does nothing if it has ended. */
    public void revoke(String id) {
        var _ = rest.find(LeaseCalls.revoke(Arguments.inPath(id)).hedged());
    }

    public Optional<LeaseInfo> find(String id) {
        return rest.find(LeaseCalls.find(Arguments.inPath(id))).map(answer -> answer.as(LeaseInfo.class));
    }

    /** Returns the ids of all leases. */
    public List<String> ids() {
        return rest.send(LeaseCalls.list(), LeaseWire.Ids.class).leases();
    }
}
