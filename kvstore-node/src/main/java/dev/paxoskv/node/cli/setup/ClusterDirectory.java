package dev.paxoskv.node.cli.setup;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.platform.input.TextReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/** The layout of the directory of a cluster, and what later commands read from it. They need only its CA. */
record ClusterDirectory(Path path) {
    private static final int MOST_CHARS = 1 << 20;

    /**
     * What all servers have in common.
     *
     * @param name the name of the cluster
     * @param hosts further names in the certificate of each server
     */
    record Shared(String name, List<String> hosts) {
        String text() {
            return "# What 'paxoskv setup server' gives to new servers.\nname=" + name + "\nsan="
                    + String.join(",", hosts) + "\n";
        }
    }

    Path authority() {
        return path.resolve("ca.pem");
    }

    Path authorityKey() {
        return path.resolve("ca-key.pem");
    }

    Path rootPassword() {
        return path.resolve("root-password");
    }

    Path sharedFile() {
        return path.resolve("setup.properties");
    }

    Path server(String name) {
        return path.resolve("servers").resolve(name);
    }

    Path user(String name) {
        return path.resolve("users").resolve(name);
    }

    Path backup() {
        return path.resolve("backup");
    }

    Path prometheus() {
        return path.resolve("prometheus");
    }

    /** Returns the last part of the path. */
    String name() {
        return Objects.toString(path.toAbsolutePath().normalize().getFileName(), "");
    }

    boolean isEmpty() {
        return entries(path).isEmpty();
    }

    /** Empty for a directory that has only a CA. */
    Optional<Shared> shared() {
        if (!Files.exists(sharedFile())) {
            return Optional.empty();
        }
        Properties all = properties(sharedFile());
        return Optional.of(new Shared(
                Names.ofCluster(all.getProperty("name", "").strip()),
                Stream.of(all.getProperty("san", "").split(",", -1))
                        .filter(host -> !host.isBlank())
                        .map(host -> Names.host(host.strip()))
                        .toList()));
    }

    Optional<String> readRootPassword() {
        return Files.exists(rootPassword()) ? Optional.of(read(rootPassword())) : Optional.empty();
    }

    /** Returns the servers that have a directory. */
    List<Server> servers() {
        List<Server> servers = new ArrayList<>();
        for (Path settings : filesBelow("servers", "node.env")) {
            Properties all = properties(settings);
            String name = all.getProperty("PAXOSKV_NAME", "").strip();
            String peer = all.getProperty("PAXOSKV_PEER_ADDR", "").strip();
            if (name.isEmpty() || peer.isEmpty()) {
                throw Names.usage(settings + " must set PAXOSKV_NAME and PAXOSKV_PEER_ADDR");
            }
            servers.add(Server.parse(name + "=" + peer));
        }
        return servers;
    }

    /** Returns the files with the certificates that the CA has issued. */
    List<Path> certificates() {
        List<Path> all = new ArrayList<>(filesBelow("servers", "node.pem"));
        all.addAll(filesBelow("users", "client.pem"));
        Stream.of(backup().resolve("backup.pem"), path.resolve("root.pem"))
                .filter(Files::exists)
                .forEach(all::add);
        return all;
    }

    private List<Path> filesBelow(String directory, String name) {
        return entries(path.resolve(directory)).stream()
                .map(entry -> entry.resolve(name))
                .filter(Files::exists)
                .toList();
    }

    private static List<Path> entries(Path directory) {
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (IOException failure) {
            throw unreadable(directory, Causes.of(failure));
        }
    }

    private static Properties properties(Path file) {
        Properties all = new Properties();
        try {
            all.load(new StringReader(read(file)));
            return all;
        } catch (IOException | IllegalArgumentException failure) {
            throw unreadable(file, String.valueOf(failure.getMessage()));
        }
    }

    static String read(Path file) {
        try {
            return TextReader.readString(file, MOST_CHARS);
        } catch (IOException failure) {
            throw unreadable(file, Causes.of(failure));
        }
    }

    private static CommandFailure unreadable(Path path, String cause) {
        return new CommandFailure(ExitCode.ERROR, "cannot read " + path + ": " + cause);
    }
}
