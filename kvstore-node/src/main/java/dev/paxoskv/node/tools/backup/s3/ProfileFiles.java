package dev.paxoskv.node.tools.backup.s3;

import dev.paxoskv.node.platform.input.TextReader;
import dev.paxoskv.node.tools.backup.archive.LocationException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileLocation;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;

/** Reads the config file and the credentials file of the AWS tools. The SDK's own reader rejects a byte order mark. */
final class ProfileFiles {
    private static final int MAX_CHARS = 16 << 20;

    private static final List<String> LOCATIONS = List.of(
            ProfileFileSystemSetting.AWS_CONFIG_FILE.property(),
            ProfileFileSystemSetting.AWS_SHARED_CREDENTIALS_FILE.property());

    /** Guards the {@link #LOCATIONS}. */
    private static final ReadWriteLock LOCK = new ReentrantReadWriteLock();

    private ProfileFiles() {}

    /** Builds a client that has its profiles already. The SDK's builder would parse both files anyway, and discard the result. */
    static <T> T whileHidden(Supplier<T> build) {
        LOCK.writeLock().lock();
        Properties properties = System.getProperties();
        Map<String, @Nullable Object> before = new HashMap<>();
        try {
            LOCATIONS.forEach(name -> before.put(name, properties.put(name, "/dev/null")));
            return build.get();
        } finally {
            LOCATIONS.forEach(name -> properties.compute(name, (_, _) -> before.get(name)));
            LOCK.writeLock().unlock();
        }
    }

    /** Runs code that looks for the files. */
    static <T> T whileVisible(Supplier<T> reader) {
        LOCK.readLock().lock();
        try {
            return reader.get();
        } finally {
            LOCK.readLock().unlock();
        }
    }

    /** Returns the current profiles of both files. As in the SDK, the credentials file takes precedence. */
    static ProfileFile read() {
        ProfileFile.Aggregator both = ProfileFile.aggregator();
        whileVisible(ProfileFileLocation::credentialsFileLocation)
                .ifPresent(file -> both.addFile(read(file, ProfileFile.Type.CREDENTIALS)));
        whileVisible(ProfileFileLocation::configurationFileLocation)
                .ifPresent(file -> both.addFile(read(file, ProfileFile.Type.CONFIGURATION)));
        return both.build();
    }

    private static ProfileFile read(Path file, ProfileFile.Type type) {
        try {
            return ProfileFile.builder()
                    .type(type)
                    .content(TextReader.readString(file, MAX_CHARS))
                    .build();
        } catch (IOException | IllegalArgumentException | IllegalStateException invalid) {
            throw LocationException.ofSetting(
                    "the AWS config file or credentials file is invalid: " + invalid.getMessage());
        }
    }

    /**
     * Fails unless the clients that the SDK creates for STS and SSO can read the files, because they take no profiles from us. After
     * their failure, the SDK would continue with another identity, such as that of the machine.
     */
    static void requireReadableForLogin() {
        try {
            var _ = whileVisible(ProfileFile::defaultProfileFile);
        } catch (IllegalArgumentException | IllegalStateException _) {
            throw LocationException.ofSetting(
                    "cannot log in with a role or SSO: save the AWS config file and credentials"
                            + " file as UTF-8 without a byte order mark");
        }
    }
}
