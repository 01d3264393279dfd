package dev.paxoskv.node.server.service.auth;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.paxoskv.node.data.storage.PrivateFiles;
import dev.paxoskv.node.platform.input.Causes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Set;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which content of its {@link RootPassword} file a member has last seen, as a salted hash in its data directory. An
 * empty hash stands for the content that the member finds next. Used by one thread at a time.
 */
public final class AppliedPassword {
    private static final Logger LOG = Logger.getLogger(AppliedPassword.class);
    private static final int MAX_BYTES = 1024;

    private final @Nullable Path file;

    /** @param directory null if the node keeps no data, and so is a new member at each start */
    public AppliedPassword(@Nullable Path directory) {
        file = directory == null ? null : directory.resolve("root-password-hash");
    }

    /** For a member without data, whose file may be older than the password of the cluster that it joins. */
    public void beginAsNewMember() {
        write(new byte[0]);
    }

    /** For a start without a password file, so that the same file can reset the password later. */
    public void forget() {
        try {
            if (file != null) {
                Files.deleteIfExists(file);
            }
        } catch (IOException failure) {
            LOG.warnf("cannot delete %s: %s", file, failure);
        }
    }

    /**
     * Whether the password file has not changed since this member has last seen it.
     *
     * @throws IllegalStateException if that is unknown
     */
    boolean isUnchanged(String password, Passwords passwords) {
        if (file == null) {
            return true;
        }
        byte[] hash;
        try (InputStream in = Files.newInputStream(file)) {
            hash = in.readNBytes(MAX_BYTES);
        } catch (NoSuchFileException _) {
            return false;
        } catch (IOException failure) {
            throw new IllegalStateException("cannot read " + file + ": " + Causes.of(failure), failure);
        }
        if (hash.length == 0) {
            write(passwords.hash(password));
            return true;
        }
        return passwords.matches(password, hash);
    }

    /** A crash in here leaves the old or an empty hash, and the password was applied before. */
    void write(byte[] hash) {
        if (file == null) {
            return;
        }
        try (OutputStream out =
                Channels.newOutputStream(PrivateFiles.open(file, Set.of(CREATE, WRITE, TRUNCATE_EXISTING, SYNC)))) {
            out.write(hash);
        } catch (IOException failure) {
            LOG.warnf("cannot write %s, so the next start may apply the password file again: %s", file, failure);
        }
    }
}
