package dev.paxoskv.node.main.etcd;

import dev.paxoskv.client.internal.input.Durations;
import dev.paxoskv.node.platform.input.ConfigException;
import java.net.InetAddress;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Translates etcd's flags to ordinary settings, which the node then checks like any others. It reads no files. */
final class Translation {
    private static final int TICK_MILLIS = 20;
    private static final int LONGEST_ELECTION_MILLIS = 50_000;
    private static final int FEWEST_HEARTBEATS = 5;
    private static final int FEWEST_ROUNDS = 3;

    private Translation() {}

    /**
     * Returns the properties for a node.
     *
     * @param ordinary returns the value that a property has in the ordinary sources
     * @param resolver returns the addresses of a host; none if it is unknown
     * @throws ConfigException if a flag is rejected, or contradicts another one
     */
    static SortedMap<String, String> of(
            FlagValues flags,
            Function<String, Optional<String>> ordinary,
            Function<String, List<InetAddress>> resolver,
            Consumer<String> warnings) {
        Settings settings = new Settings(ordinary);
        for (Flag flag : flags.active()) {
            switch (flag.treatment()) {
                case COPIED -> settings.set(flag.effect(), flags.text(flag.name()));
                case IGNORED -> warnings.accept("--" + flag.name() + " is ignored: " + flag.effect());
                case REJECTED -> throw new ConfigException("--" + flag.name() + " is not supported: " + flag.effect());
                case MAPPED -> {}
            }
        }
        ClusterFlags.translate(flags, settings, resolver, warnings);
        SecurityFlags.translate(flags, settings, warnings);
        settings.setDefault("cluster.exit-when-excluded", true);
        settings.setDefault("storage.shared-directory", true);
        flags.given("grpc-keepalive-min-time").ifPresent(time -> pingInterval(time, settings));
        timing(flags, settings);
        compaction(flags, settings, warnings);
        if (flags.number("quota-backend-bytes") > 0) {
            settings.set("storage.data-quota", flags.number("quota-backend-bytes"));
        }
        flags.given("corrupt-check-time").ifPresent(time -> compareInterval(time, settings, warnings));
        flags.given("log-level").ifPresent(level -> logLevel(level, settings));
        return settings.properties();
    }

    private static void timing(FlagValues flags, Settings settings) {
        long heartbeat = flags.number("heartbeat-interval");
        long election = flags.number("election-timeout");
        if (heartbeat < 1 || election / FEWEST_HEARTBEATS < heartbeat || election > LONGEST_ELECTION_MILLIS) {
            throw new ConfigException("--election-timeout must be at least 5 times a positive --heartbeat-interval, and"
                    + " at most " + LONGEST_ELECTION_MILLIS + " ms; got " + election + " and " + heartbeat);
        }
        long ticks = Math.max(1, heartbeat / TICK_MILLIS);
        long rounds = Math.max(FEWEST_ROUNDS, Math.ceilDiv(election, ticks * TICK_MILLIS));
        if (flags.given("heartbeat-interval").isEmpty()
                && flags.given("election-timeout").isEmpty()) {
            settings.setDefault("protocol.missed-rounds", rounds);
        } else {
            settings.set("protocol.tick", TICK_MILLIS + "ms");
            settings.set("protocol.heartbeat-ticks", ticks);
            settings.set("protocol.missed-rounds", rounds);
        }
    }

    private static void compaction(FlagValues flags, Settings settings, Consumer<String> warnings) {
        String mode = flags.given("auto-compaction-mode").orElse("periodic");
        if (!mode.matches("periodic|revision")) {
            throw new ConfigException("invalid --auto-compaction-mode \"" + mode + "\": expected periodic or revision");
        }
        Optional<String> retention = flags.given("auto-compaction-retention");
        Optional<String> time = retention.filter(_ -> mode.equals("periodic"));
        settings.set("compaction.retention", time.map(text -> text.matches("\\+?[\\d.]+") ? text + "h" : text), 0);
        Optional<String> number = retention.filter(_ -> time.isEmpty());
        if (number.filter(text -> text.matches("([\\d.]+[hms])+")).isPresent()) {
            // etcd keeps a revision for each nanosecond
            warnings.accept("--auto-compaction-retention is a time, but the mode is revision, so only clients compact");
            number = Optional.of("0");
        }
        settings.set("compaction.max-revisions", number, 0);
        if (number.isPresent()) {
            settings.setDefault("compaction.revisions-interval", "5m");
        }
    }

    /** As in etcd, 0 sets no interval. */
    private static void pingInterval(String text, Settings settings) {
        try {
            Duration time = Durations.parse(text, ChronoUnit.NANOS); // the unit of etcd's YAML file
            if (time.isPositive()) {
                settings.set("grpc-keepalive-min-time", time.toMillis() + "ms");
            }
        } catch (IllegalArgumentException invalid) {
            throw new ConfigException("invalid --grpc-keepalive-min-time: " + invalid.getMessage());
        }
    }

    /** Releases have accepted any value, so an invalid one is only a warning. */
    private static void compareInterval(String text, Settings settings, Consumer<String> warnings) {
        // etcd's file counts nanoseconds, but a number below a second has more likely lost its unit
        String time = text.matches("\\d{10,}") ? text + "ns" : text;
        try {
            if (!Durations.parse(time).isZero()) {
                settings.set("storage.compare-interval", time);
            }
        } catch (IllegalArgumentException invalid) {
            warnings.accept("--corrupt-check-time is ignored: " + invalid.getMessage());
        }
    }

    private static void logLevel(String text, Settings settings) {
        String level = text.toUpperCase(Locale.ROOT).replace("PANIC", "FATAL");
        if (!level.matches("DEBUG|INFO|WARN|ERROR|FATAL")) {
            throw new ConfigException(
                    "invalid --log-level \"" + text + "\": expected debug, info, warn, error, panic or fatal");
        }
        // at this level, the libraries would log each frame on the network
        String scope = level.equals("DEBUG") ? "category.\"dev.paxoskv\"." : "";
        settings.properties().put("quarkus.log." + scope + "level", level);
    }
}
