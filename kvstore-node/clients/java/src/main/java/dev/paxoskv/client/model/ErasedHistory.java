package dev.paxoskv.client.model;

import java.util.List;

/**
 * The result of an erasure of old values.
 *
 * @param revision the values that were replaced or deleted up to this revision are erased
 * @param pendingMembers the names of the members that erase them when they are back
 */
public record ErasedHistory(long revision, List<String> pendingMembers) {}
