package dev.paxoskv.client.internal.wire;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.QuotaInfo;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The answers below {@code /usage}. */
public final class UsageWire {
    private UsageWire() {}

    public record Load(
            int windowSeconds,
            boolean sampled,
            List<String> members,
            List<String> missingMembers,
            Rates total,
            List<OfKeys> prefixes,
            List<OfKeys> keys,
            List<OfClient> clients,
            List<Slow> slowRequests,
            List<Watched> watchers,
            List<Flow> flows) {}

    /** Has at most one field. */
    public record KeyOrPrefix(@Nullable Bytes key, @Nullable Bytes prefix) {}

    public record Who(@Nullable String user, String address) {}

    public record OfKeys(
            @JsonUnwrapped KeyOrPrefix place, @JsonUnwrapped Rates rates) {}

    public record OfClient(
            @JsonUnwrapped Who who,
            String api,
            @JsonUnwrapped Rates rates) {}

    public record Slow(
            Instant time,
            String member,
            String api,
            String operation,
            @JsonUnwrapped KeyOrPrefix place,
            @JsonUnwrapped Who who,
            double millis,
            String outcome,
            String stages) {}

    public record Watched(
            @JsonUnwrapped KeyOrPrefix place, @JsonUnwrapped Who who, int count) {}

    public record Flow(
            @Nullable String className,
            @Nullable String user,
            @Nullable String address,
            String work,
            long waiting,
            long delayed,
            double meanWaitMillis,
            long rejected) {}

    public record Sizes(
            long revision,
            long keys,
            long bytes,
            boolean estimated,
            boolean complete,
            List<Group> prefixes,
            List<QuotaInfo> quotas) {}

    public record Group(@JsonUnwrapped KeyOrPrefix place, long keys, long bytes, boolean estimated) {}

    public record HeldLeases(long revision, List<Held> leases, boolean more) {}

    /** A lease with the number of its keys, and the first one. */
    public record Held(
            String id,
            long ttl,
            long remaining,
            int keys,
            @Nullable Bytes key) {}
}
