package dev.paxoskv.operator.job;

import java.util.Map;
import java.util.regex.Pattern;

/** Rewrites the messages of {@code paxoskv follow} for users who set fields of a resource, and no options. */
public final class FollowOptions {
    private static final Pattern OPTION = Pattern.compile("--[a-z]+(-[a-z]+)*");

    /** Advice for which the resource has no field. */
    private static final Pattern WAIVERS = Pattern.compile(
            ", or add --assume-no-clients|\\. Add it to --source, or add --assume-stopped if it has stopped");

    private static final Map<String, String> FIELDS = Map.ofEntries(
            Map.entry("--source", "spec.bootstrap.follow.statefulSet"),
            Map.entry("--source-user", "spec.bootstrap.follow.password"),
            Map.entry("--source-cacert", "spec.bootstrap.follow.ca"),
            Map.entry("--source-cert", "spec.bootstrap.follow.cert"),
            Map.entry("--source-key", "spec.bootstrap.follow.key"),
            Map.entry("--source-metrics", "spec.cutover.metricsPort"),
            Map.entry("--max-pause", "spec.cutover.maxPause"),
            Map.entry("--assume-fenced", "spec.cutover.assumeFenced"),
            Map.entry("--assume-clients-work", "spec.cutover.assumeClientsWork"),
            Map.entry("--client-cert-auth", "spec.tls.clientCertAuth"),
            Map.entry("--client-address", "etcd's first Service"),
            Map.entry("--switch-timeout", "its time limit"));

    private FollowOptions() {}

    /** Options of other commands stay. */
    public static String asFields(String message) {
        return OPTION.matcher(WAIVERS.matcher(message).replaceAll(""))
                .replaceAll(option -> FIELDS.getOrDefault(option.group(), option.group()));
    }
}
