package dev.paxoskv.node.main.etcd;

import dev.paxoskv.client.internal.input.Spelling;
import dev.paxoskv.node.platform.input.ConfigException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Translates the flags for TLS and logins. It fails if a protection would be missing, for example without an https URL. */
final class SecurityFlags {
    private static final int DAYS_PER_YEAR = 365;
    private static final int MOST_YEARS = 200;
    private static final Map<String, String> OF_JWT = Map.of(
            "pub-key", "login.public-key-file",
            "priv-key", "login.private-key-file",
            "sign-method", "login.algorithm",
            "ttl", "login.ttl");

    private SecurityFlags() {}

    static void translate(FlagValues flags, Settings settings, Consumer<String> warnings) {
        settings.setDefault("insecure", true); // the scheme of each URL says whether plain text is wanted
        hostNames(flags, settings);
        clients(flags, settings);
        peers(flags, settings);
        peerClientCertificate(flags, settings);
        if (flags.isActive("self-signed-cert-validity")) {
            int years = Math.clamp(flags.number("self-signed-cert-validity"), 1, MOST_YEARS);
            settings.set("tls.self-signed-validity", years * DAYS_PER_YEAR + "d");
        }
        tokens(flags, settings, warnings);
        needless(flags, warnings);
    }

    /** etcd's clients may use any name by default. They do not use REST, which stays closed to rebound names. */
    private static void hostNames(FlagValues flags, Settings settings) {
        settings.set("allowed-hosts", flags.given("host-whitelist"), "*");
        if (!flags.isActive("host-whitelist")) {
            settings.setDefault(
                    "rest-allowed-hosts", settings.ordinary("allowed-hosts").orElse("localhost"));
        }
    }

    /** Without these flags, a node admits nobody whom etcd would refuse. */
    private static void needless(FlagValues flags, Consumer<String> warnings) {
        Stream.concat(
                        Stream.of("bcrypt-cost", "cors", "client-cert-file", "client-key-file"),
                        FlagTable.DISCOVERY_SECURITY.flags().stream().map(Flag::name))
                .filter(name -> flags.isActive(name)
                        || (name.equals("cors") && flags.given(name).isPresent()))
                .forEach(name -> warnings.accept(
                        "--" + name + " " + FlagTable.find(name).orElseThrow().effect()));
    }

    private static void clients(FlagValues flags, Settings settings) {
        require(flags, "key-file", "cert-file");
        require(flags, "cert-file", "key-file");
        require(
                flags,
                "trusted-ca-file",
                "client-cert-auth",
                "client-crl-file",
                "client-cert-allowed-cn",
                "client-cert-allowed-hostname");
        if (!flags.isActive("auto-tls")) {
            require(flags, "cert-file", "trusted-ca-file");
        } else if (!flags.isActive("cert-file")) {
            settings.set("tls.self-signed", true);
        }
        if (!flags.isActive("cert-file") && !flags.isActive("auto-tls")) {
            return;
        }
        if (!hasTls(flags, "listen-client-urls", "listen-client-http-urls", "listen-metrics-urls")) {
            throw new ConfigException("--cert-file and --auto-tls need an https URL in --listen-client-urls");
        }
        settings.setDefault("tls.protect-administration", false);
        // in etcd, a CA alone demands a certificate, and --client-cert-auth makes its name a user
        flags.given("trusted-ca-file").ifPresent(file -> {
            settings.set("tls.client-ca-file", file);
            settings.set("tls.client-cert-auth", true);
            settings.set("tls.certificate-login", flags.given("client-cert-auth"), false);
        });
    }

    private static void peers(FlagValues flags, Settings settings) {
        require(flags, "peer-key-file", "peer-cert-file");
        require(flags, "peer-cert-file", "peer-key-file", "peer-trusted-ca-file", "peer-client-cert-file");
        require(
                flags,
                "peer-trusted-ca-file",
                "peer-cert-file",
                "peer-client-cert-auth",
                "peer-crl-file",
                "peer-cert-allowed-cn",
                "peer-cert-allowed-hostname");
        if (!flags.isActive("peer-cert-file") && !flags.isActive("peer-auto-tls")) {
            if (hasTls(flags, "listen-peer-urls", "initial-advertise-peer-urls", "initial-cluster")) {
                throw new ConfigException("peer URLs with https need --peer-cert-file or --peer-auto-tls");
            }
            settings.set("peer-tls.enabled", false);
        } else if (!hasTls(flags, "listen-peer-urls")
                || flags.text("listen-peer-urls").contains("http://")) {
            throw new ConfigException("--peer-cert-file and --peer-auto-tls need https in all --listen-peer-urls."
                    + " To move a running cluster to TLS, also set PAXOSKV_TLS_MODE=optional until all members have"
                    + " certificates");
        } else if (!flags.isActive("peer-cert-file")) {
            settings.set("peer-tls.self-signed", true);
        }
    }

    private static void peerClientCertificate(FlagValues flags, Settings settings) {
        require(flags, "peer-client-key-file", "peer-client-cert-file");
        require(flags, "peer-client-cert-file", "peer-client-key-file");
        if (flags.isActive("peer-client-cert-file")) {
            settings.set("peer-tls.client-cert-file", flags.text("peer-client-cert-file"));
            settings.set("peer-tls.client-key-file", flags.text("peer-client-key-file"));
        }
    }

    private static void tokens(FlagValues flags, Settings settings, Consumer<String> warnings) {
        List<String> words = flags.list("auth-token");
        if (words.equals(List.of("simple"))) {
            if (flags.given("auth-token-ttl").isPresent() && flags.number("auth-token-ttl") != 0) {
                settings.set("login.ttl", flags.number("auth-token-ttl") + "s");
            }
            return;
        }
        if (words.indexOf("jwt") != 0 || words.stream().noneMatch(word -> word.matches("(pub|priv)-key=.*"))) {
            throw invalidToken(flags);
        }
        if (flags.isActive("auth-token-ttl")) {
            warnings.accept("--auth-token-ttl is only for simple tokens; add ttl=DURATION to --auth-token");
        }
        for (String option : words.subList(1, words.size())) {
            String[] parts = option.split("=", 2);
            String setting = OF_JWT.get(parts[0]);
            if (parts.length < 2 || parts[1].isEmpty()) {
                throw invalidToken(flags);
            } else if (setting == null
                    && OF_JWT.keySet().stream().anyMatch(known -> Spelling.distance(parts[0], known) <= 1)) {
                throw invalidToken(flags);
            } else if (setting == null) {
                warnings.accept("the unknown option " + parts[0] + " of --auth-token is ignored");
            } else {
                settings.set(setting, parts[1]);
            }
        }
    }

    private static ConfigException invalidToken(FlagValues flags) {
        return new ConfigException("invalid --auth-token \"" + flags.text("auth-token")
                + "\": expected simple, or jwt[,pub-key=FILE][,priv-key=FILE][,sign-method=RS256][,ttl=5m] with a key");
    }

    private static boolean hasTls(FlagValues flags, String... lists) {
        return Stream.of(lists)
                .map(flags::text)
                .anyMatch(urls -> urls.contains("https://") || urls.contains("unixs://"));
    }

    private static void require(FlagValues flags, String needed, String... dependents) {
        for (String dependent : dependents) {
            if (flags.isActive(dependent) && !flags.isActive(needed)) {
                throw new ConfigException("--" + dependent + " needs --" + needed);
            }
        }
    }
}
