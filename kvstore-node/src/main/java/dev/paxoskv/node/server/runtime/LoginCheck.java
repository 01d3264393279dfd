package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.data.codec.OperationCodec;
import dev.paxoskv.node.data.storage.LogReader;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.PrivateFiles;
import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.server.config.NodeConfig;
import dev.paxoskv.node.server.service.auth.AppliedPassword;
import dev.paxoskv.node.server.service.auth.RequiredLogin;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.FollowOperation;
import dev.paxoskv.node.statemachine.command.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import org.jboss.logging.Logger;

/**
 * Stops a member that has served clients without a login, and would reject them only because {@code login.required} is not set.
 * The other members then keep serving, and the owner decides. A new, restored or recovered member starts closed instead.
 *
 * <p>An empty file in the data directory records that the last start was closed.
 */
final class LoginCheck {
    private static final Logger LOG = Logger.getLogger(LoginCheck.class);
    private static final String CLOSED = "login-required";
    private static final int PAGE_BYTES = 1 << 20;

    private LoginCheck() {}

    /**
     * Checks a directory whose state need not be loaded, and records what the next start must know about this one.
     *
     * @throws ConfigException if the node must not start
     */
    static void check(NodeConfig config, NodeStorage opened) {
        if (!keepsData(config)) {
            return;
        }
        RequiredLogin rule = config.tokens().requiredLogin();
        Path closed = config.dataDirectory().resolve(CLOSED);
        if (rule == RequiredLogin.BY_DEFAULT
                && !Files.exists(closed)
                && hasRun(opened)
                && lacksLogins(config, opened)) {
            throw new ConfigException(config.name() + " has served clients without a login, and would reject them,"
                    + " because other machines can connect without a certificate, and authentication is disabled in its"
                    + " data. To keep serving all clients, set PAXOSKV_LOGIN_REQUIRED=false. To require a login, set it"
                    + " to true, and enable authentication unless the other members have it");
        }
        record(closed, rule != RequiredLogin.NO);
        if (rule != RequiredLogin.BY_PASSWORD_FILE) {
            appliedPassword(config).forget();
        } else if (opened.genesis().isEmpty()) {
            appliedPassword(config).beginAsNewMember();
        }
    }

    static AppliedPassword appliedPassword(NodeConfig config) {
        return new AppliedPassword(keepsData(config) ? config.dataDirectory() : null);
    }

    private static boolean keepsData(NodeConfig config) {
        return !config.engine().equals("memory");
    }

    private static boolean hasRun(NodeStorage opened) {
        if (opened.genesis().isEmpty()) {
            return false;
        }
        Recovered recovered = opened.recovered();
        return !recovered.promised().equals(Ballot.ZERO) || opened.log().lastSlot() > recovered.truncatedUpTo();
    }

    /** A damaged state says nothing, and its member must start to repair it. */
    private static boolean lacksLogins(NodeConfig config, NodeStorage opened) {
        if (opened.stateDamage().isPresent()) {
            return false;
        }
        StateMachine saved = new StateMachine(opened.state(), config.replica().limits());
        return !saved.view().auth().isEnabled() && !enablesLogins(opened.log(), saved.appliedSlot());
    }

    /** Searches the entries since the last checkpoint, which only a killed node has. */
    private static boolean enablesLogins(LogReader log, long applied) {
        for (long last = applied; last < log.lastSlot(); ) {
            List<AcceptedEntry> page = log.read(last + 1, PAGE_BYTES, log.lastSlot());
            if (page.isEmpty()) {
                break;
            }
            if (page.stream().anyMatch(accepted -> enablesLogins(accepted.entry()))) {
                return true;
            }
            last = page.getLast().slot();
        }
        return false;
    }

    private static boolean enablesLogins(Entry entry) {
        return entry instanceof Entry.Batch batch
                && batch.commands().stream()
                        .anyMatch(command -> enablesLogins(OperationCodec.decode(command.payload())));
    }

    private static boolean enablesLogins(Operation operation) {
        return operation instanceof Operation.OnBehalf client
                ? enablesLogins(client.operation())
                : operation.equals(new Operation.SwitchAuth(true))
                        || (operation instanceof FollowOperation.ReplaceUsers copy
                                && copy.version().enabled());
    }

    /** A node must start on a full volume. Without the file, the next start can only be more careful. */
    private static void record(Path file, boolean isClosed) {
        try {
            if (isClosed) {
                PrivateFiles.open(file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE))
                        .close();
            } else {
                Files.deleteIfExists(file);
            }
        } catch (IOException failure) {
            LOG.warnf("cannot update %s: %s", file, failure);
        }
    }
}
