package dev.paxoskv.node.server.transport;

import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.MemberId;

/**
 * The identity of this node for its peers.
 *
 * @param cluster the cluster that it belongs to
 * @param member its member id
 * @param name its name
 * @param address host:port of its peer port, used until the configuration has it; without a host if unknown
 */
public record LocalMember(ClusterId cluster, MemberId member, String name, String address) {}
