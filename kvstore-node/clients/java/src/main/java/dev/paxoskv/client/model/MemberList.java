package dev.paxoskv.client.model;

import java.util.List;

/**
 * The members of a cluster.
 *
 * @param configEpoch grows with each change of the members; a change names the epoch that it applies to
 * @param configCommitted false while a change is in progress
 * @param removed the ids of former members
 */
public record MemberList(long configEpoch, boolean configCommitted, List<MemberInfo> members, List<String> removed) {}
