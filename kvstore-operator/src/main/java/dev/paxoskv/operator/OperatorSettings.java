package dev.paxoskv.operator;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.Optional;

/** The operator's own settings, below {@code paxoskv.operator}. */
@ConfigMapping(prefix = "paxoskv.operator")
public interface OperatorSettings {

    /** The image repository of the members, for resources that do not set one. The build sets its default. */
    String image();

    /** The delay until the next reconciliation after a change. By then, most effects are visible. */
    @WithDefault("300ms")
    Duration afterChange();

    /** The reconciliation interval while something changes or is wrong. */
    @WithDefault("5s")
    Duration busyInterval();

    /** The reconciliation interval of a cluster that matches its spec. */
    @WithDefault("30s")
    Duration quietInterval();

    /** The timeout of a request to a node. */
    @WithDefault("3s")
    Duration nodeTimeout();

    /** The delay before the operator tries again to grow a volume, if the storage rejected it. */
    @WithDefault("5m")
    Duration growthRetry();

    /** The time for which members and clients trust both the old and the new certificate authority after a change. */
    @WithDefault("24h")
    Duration authorityOverlap();

    /** The name of this operator in the leader election: the name of its pod. */
    Optional<String> identity();
}
