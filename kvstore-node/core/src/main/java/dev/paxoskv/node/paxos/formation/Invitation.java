package dev.paxoskv.node.paxos.formation;

import dev.paxoskv.node.paxos.model.ClusterId;

/**
 * A recovered cluster has reserved a place for a member of the cluster that it replaces (protocol, "Invitations").
 *
 * @param cluster the recovered cluster
 * @param address the peer address of the recovered node
 */
public record Invitation(ClusterId cluster, String address) {}
