package dev.paxoskv.node.platform.network;

import com.google.common.base.Throwables;
import dev.paxoskv.node.platform.host.HostFeature;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Netty loads its C library from a temporary copy. In a hardened container, only the volume of the data can hold that copy. */
public final class EpollLibrary {
    private static final String DIRECTORY = "io.netty.native.workdir";

    private EpollLibrary() {}

    /** Loads the library if it can. Call it before the first use of a socket, and before the data directory is opened. */
    public static void load(Path data) {
        if (System.getProperty(DIRECTORY) == null) {
            directory(Path.of(System.getProperty("java.io.tmpdir")), data)
                    .ifPresent(usable -> System.setProperty(DIRECTORY, usable.toString()));
        }
        var _ = isUsable();
    }

    /** Whether the library is loaded, and the kernel allows the system calls of its event loops. */
    static boolean isUsable() {
        return Trial.PASSED;
    }

    /** Runs at the first question, so that {@link #load} can choose the directory before. */
    private static final class Trial {
        static final boolean PASSED = passes();

        private static boolean passes() {
            try {
                Epoll.ensureAvailability();
                var _ = new EpollEventLoopGroup(1, new DefaultThreadFactory("epoll-trial", true))
                        .shutdownGracefully(0, 0, TimeUnit.SECONDS);
                return true;
            } catch (LinkageError | IllegalStateException refused) {
                HostFeature.EPOLL.reportMissing(Throwables.getRootCause(refused));
                return false;
            }
        }
    }

    static Optional<Path> directory(Path temporary, Path data) {
        Path existing = data.toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        return Stream.of(temporary, existing).filter(EpollLibrary::canHoldCode).findFirst();
    }

    private static boolean canHoldCode(Path directory) {
        try {
            Path trial = Files.createTempFile(
                    directory,
                    "libnetty",
                    ".so",
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            boolean executable = Files.isExecutable(trial); // not on a volume with the option noexec
            Files.delete(trial);
            return executable;
        } catch (IOException | UnsupportedOperationException readOnly) {
            return false;
        }
    }
}
