package dev.paxoskv.operator.plan;

import org.jspecify.annotations.Nullable;

/**
 * A StatefulSet.
 *
 * @param version the resource version; a change with an outdated version is rejected
 * @param first the lowest ordinal of its pods; 0 except during a recovery
 * @param replicas the highest ordinal of its pods plus one; 0 if it has none
 * @param observed its controller has seen the latest change, so the outdated pods are known
 * @param storageBytes the size of the volumes that it creates
 * @param storageClass the class of the spec for which it was created
 * @param tls which connections the members in its template accept
 * @param missing the pods that it fails to create; null if there are none
 */
public record SetView(
        String uid,
        String version,
        int first,
        int replicas,
        boolean observed,
        long storageBytes,
        String storageClass,
        TlsStage tls,
        @Nullable MissingPods missing) {}
