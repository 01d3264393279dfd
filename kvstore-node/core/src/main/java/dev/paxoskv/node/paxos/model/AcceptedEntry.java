package dev.paxoskv.node.paxos.model;

/**
 * The entry that an acceptor has for a slot, or that a log has for a chosen slot.
 *
 * @param slot the slot, from 1
 * @param ballot the ballot under which it was accepted
 * @param entry the value
 */
public record AcceptedEntry(long slot, Ballot ballot, Entry entry) {}
