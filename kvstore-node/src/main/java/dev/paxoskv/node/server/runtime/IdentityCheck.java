package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.server.config.NodeConfig;
import dev.paxoskv.node.shell.ShellWord;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Compares the configuration of a node with the member that its data directory belongs to. The name must match, which
 * detects swapped directories. Only a node that advertises client URLs publishes a new name, as in etcd, and only if
 * no other member can own the directory. The list of nodes need not match, because members change: once a node has a cluster, the list
 * only contains addresses to contact.
 */
final class IdentityCheck {
    private static final Logger LOG = Logger.getLogger(IdentityCheck.class);

    private IdentityCheck() {}

    /**
     * Checks the name, and logs a warning if the cluster has another address for the node.
     *
     * @param latest the newest configuration in the data directory; it may not contain the member yet
     * @throws ConfigException if the directory belongs to a member with another name
     */
    static void check(NodeConfig config, MemberId self, Genesis genesis, Configuration latest) {
        Optional<Member> listed = latest.member(self).filter(Member::isStarted);
        if (listed.isEmpty()) {
            return;
        }
        String name = listed.get().name();
        String own = config.formation().own().peer();
        boolean isOwnDirectory = latest.members().size() == 1
                || ListedPeer.same(own, listed.get().peerAddress());
        boolean renames = isOwnDirectory && !config.clientUrls().isEmpty();
        if (!name.equals(config.name()) && !renames) {
            throw new ConfigException("the data directory " + config.dataDirectory() + " belongs to " + name
                    + " of cluster " + genesis.cluster() + ", but this node is " + config.name()
                    + ". Start it with --name " + ShellWord.of(name) + ", or with another data directory; nothing was"
                    + " changed");
        }

        if (!isSame(own, listed.get().peerAddress())) {
            LOG.warnf(
                    "%s listens for peers at %s, but its cluster has the address %s: other members admit it only if they reach it there",
                    name, own, listed.get().peerAddress());
        }
    }

    /** A node that does not know its own host omits it. The lists of the other nodes had it. */
    private static boolean isSame(String own, String known) {
        return ListedPeer.host(own).isEmpty()
                ? ListedPeer.port(own).equals(ListedPeer.port(known))
                : ListedPeer.same(own, known);
    }
}
