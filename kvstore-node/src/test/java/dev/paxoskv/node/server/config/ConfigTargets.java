package dev.paxoskv.node.server.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.fuzzing.FuzzTarget;
import dev.paxoskv.node.platform.input.ConfigException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Fuzz targets for the cluster file, and for addresses on the command line. */
public final class ConfigTargets {
    private ConfigTargets() {}

    /** Returns all targets. */
    public static List<FuzzTarget> all() {
        Path file = temporaryFile();
        return List.of(
                new FuzzTarget(
                        "cluster file",
                        List.of("[{\"data\": \"a\", \"rpc\": \"h:3000\", \"store\": \"h:4000\", \"grpc\": \"h:5000\"}]"
                                .getBytes(UTF_8)),
                        Set.of(ConfigException.class, InvalidPathException.class),
                        input -> ClusterFile.read(Files.write(file, input), 0, null)),
                new FuzzTarget(
                        "peer addresses",
                        List.of("2=h:5002,3=[::1]:5003".getBytes(UTF_8)),
                        Set.of(ConfigException.class),
                        input -> PeerFlags.read(1, "h:5001", new String(input, UTF_8), Path.of("data"))));
    }

    private static Path temporaryFile() {
        try {
            Path file = Files.createTempFile("fuzzed", ".json");
            file.toFile().deleteOnExit();
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
