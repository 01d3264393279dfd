package dev.paxoskv.node.server.transport;

import dev.paxoskv.node.paxos.model.MemberId;

/**
 * Another member and its address.
 *
 * @param member its member id
 * @param name its name
 * @param address host:port of its peer port
 */
public record Peer(MemberId member, String name, String address) {}
