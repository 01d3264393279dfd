package dev.paxoskv.node.server.service.auth;

import static dev.paxoskv.node.statemachine.AuthState.ROOT;

import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.platform.input.PasswordText;
import dev.paxoskv.node.platform.input.TextReader;
import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.server.replica.OwnWrites;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.User;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/**
 * Gives the user root the password in a file, and enables authentication. {@link RequiredLogin} keeps the node closed until then.
 *
 * <p>A node applies its file when the content differs from the {@link AppliedPassword}, and when authentication is disabled. It
 * does not defend the password against other members, so one with an old file does not bring the old password back, not even at
 * its start. It only reports that the stored password differs from its file.
 *
 * <p>All members do this at once. Each write runs on behalf of the login that it replaces, so only the first one ends the logins
 * of clients. One thread calls, and blocks.
 */
public final class RootPassword {
    private static final Logger LOG = Logger.getLogger(RootPassword.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Gets the password if root cannot have one. Only disabling authentication would allow replacing that user. */
    private static final String SUBSTITUTE = "root-recovery";

    private static final int MAX_CHARS = 64 << 10;

    /** Fewer failures in a row are normal, because members compete. */
    private static final int QUIET_FAILURES = 3;

    /** After more failures, only one of this many checks is made, because each can take two slow hashes. */
    private static final int CHECKS_PER_RETRY = 10;

    private final ReplicatedStore node;
    private final Path file;
    private final AppliedPassword saved;
    private final Passwords passwords;
    private final Consumer<String> warnings;
    private final Consumer<Boolean> staleness;

    /** The content of the file at the start of the node, which can be long before the first check; empty if it had none. */
    private final String atStart;

    private String applied = "";

    /** The stored hash with which {@link #applied} was last compared. A comparison is slow on purpose. */
    private byte[] compared = new byte[0];

    private long checksSinceSuccess;

    /**
     * Creates it without checking anything.
     *
     * @param staleness gets whether the stored password differs from the file, whenever one of them has changed
     */
    public RootPassword(ReplicatedStore node, Path file, AppliedPassword saved, Consumer<Boolean> staleness) {
        this(node, file, saved, new Passwords(Passwords.ITERATIONS), LOG::warn, staleness);
    }

    RootPassword(
            ReplicatedStore node,
            Path file,
            AppliedPassword saved,
            Passwords passwords,
            Consumer<String> warnings,
            Consumer<Boolean> staleness) {
        this.staleness = staleness;
        this.node = node;
        this.file = file;
        this.saved = saved;
        this.passwords = passwords;
        this.warnings = warnings;
        atStart = readIfValid(file);
    }

    private static String readIfValid(Path file) {
        try {
            return read(file);
        } catch (IllegalArgumentException _) {
            return ""; // a check reports the cause
        }
    }

    /**
     * Reads the only line of a file. Spaces belong to the password, line ends do not.
     *
     * @throws IllegalArgumentException if the file cannot be read, or has no line or several
     */
    public static String read(Path file) {
        try {
            List<String> lines = PasswordText.lines(TextReader.readString(file, MAX_CHARS));
            if (lines.size() != 1) {
                throw new IllegalArgumentException(file + " must have the password of root on one line");
            }
            return lines.getFirst();
        } catch (IOException failure) {
            throw new IllegalArgumentException(
                    "cannot read the password of root from " + file + ": " + Causes.of(failure), failure);
        }
    }

    /** The same for a password that no cluster has yet, which must not begin or end with white space. */
    public static String readNew(Path file) {
        return unpadded(read(file), file);
    }

    private static String unpadded(String password, Path file) {
        if (PasswordText.isPadded(password)) {
            throw new IllegalArgumentException(PasswordText.paddedIn(file.toString()) + "; remove it");
        }
        return password;
    }

    /** Checks in the background, until the tasks are closed. */
    public void start(PeriodicTasks tasks) {
        tasks.every("root password", INTERVAL, this::check);
    }

    void check() {
        if (!node.status().serves() || !node.status().sessionOpen()) {
            return;
        }
        boolean isStuck = ++checksSinceSuccess > QUIET_FAILURES;
        if (isStuck && checksSinceSuccess % CHECKS_PER_RETRY != 0) {
            return;
        }
        try {
            String password = read(file);
            if (!node.auth().isEnabled() || hasChanged(password)) {
                compared = apply(password);
                saved.write(compared);
                staleness.accept(false);
            }
            applied = password;
            compare();
            checksSinceSuccess = 0;
        } catch (IllegalArgumentException | IllegalStateException | CompletionException failure) {
            if (isStuck) {
                warnings.accept("the password of root is not applied: " + failure.getMessage());
            }
        }
    }

    private boolean hasChanged(String password) {
        if (applied.isEmpty()) {
            return !password.equals(atStart) || !saved.isUnchanged(password, passwords);
        }
        return !password.equals(applied);
    }

    private void compare() {
        AuthState auth = node.auth();
        User user = auth.user(holderIn(auth));
        if (user == null || Arrays.equals(user.password(), compared)) {
            return;
        }
        compared = user.password();
        boolean isStale = !passwords.matches(applied, compared);
        staleness.accept(isStale);
        if (isStale) {
            warnings.accept("the password of " + user.name() + " differs from the one in " + file
                    + ", which this node applies only when it changes. Put the right password into the file of each"
                    + " member");
        }
    }

    /** The user that gets the password. */
    private static String holderIn(AuthState auth) {
        User root = auth.user(ROOT);
        return auth.isEnabled() && root != null && root.password().length == 0 ? SUBSTITUTE : ROOT;
    }

    /**
     * Enables authentication last, so that a former password of a cluster without it never opens this node.
     *
     * @return the stored hash of the password
     */
    private byte[] apply(String password) {
        AuthState auth = node.read(Consistency.LINEARIZABLE).join().auth();
        User root = auth.user(ROOT);
        Principal login = root == null ? Principal.ANONYMOUS : new Principal(ROOT, root.credential());
        String name = holderIn(auth);
        User user = auth.user(name);
        if (user != null && user.password().length == 0) { // such a user can never get a password
            write(login, new Operation.DeleteUser(name));
            user = null;
        }
        byte[] hash = user == null ? passwords.hash(unpadded(password, file)) : user.password();
        if (user == null) {
            write(login, new Operation.AddUser(name, hash));
        } else if (!passwords.matches(password, hash)) {
            hash = passwords.hash(unpadded(password, file));
            write(login, new Operation.ChangePassword(name, hash));
            LOG.infof("changed the password of %s to the one in %s", name, file);
        }
        if (user == null || !user.isAdministrator()) {
            write(login, new Operation.GrantRole(name, ROOT));
        }
        if (!auth.isEnabled()) {
            write(login, new Operation.SwitchAuth(true));
            LOG.infof("enabled authentication, with the password of root in %s", file);
        } else if (name.equals(SUBSTITUTE)) {
            LOG.infof("root cannot have a password, so the administrator %s has the one in %s", name, file);
        }
        return hash;
    }

    private void write(Principal login, Operation change) {
        if (OwnWrites.write(node, new Operation.OnBehalf(login, change)).join() instanceof Reply.Failure failure) {
            throw new IllegalStateException("the cluster has rejected the change with " + failure.code());
        }
    }
}
