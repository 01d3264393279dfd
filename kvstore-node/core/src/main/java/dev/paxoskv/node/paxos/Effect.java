package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.List;

/** The effects that a {@link PaxosNode} requests from its driver, which executes them in order. */
public sealed interface Effect {

    /**
     * Send this message now. It may be lost.
     *
     * @param envelope the message
     */
    record Send(Envelope envelope) implements Effect {}

    /**
     * Make these records durable, then send the messages that vouch for them, then tell {@link Input.Persisted}. Several
     * may become durable in one write, in order; none may be left out, and a write that fails stops the node.
     *
     * @param id numbers the requests, ascending by one
     * @param records the records, in order
     * @param sendAfterSync the messages that may leave the node only when the records, and all before them, are durable
     */
    record Persist(long id, List<LogRecord> records, List<Envelope> sendAfterSync) implements Effect {}

    /**
     * This slot is chosen: apply it. Every slot above the recovered chosen prefix is reported once, in order, without gaps.
     * Its value may not be durable on this node yet.
     *
     * @param slot the slot
     * @param entry its value
     */
    record Chosen(long slot, Entry entry) implements Effect {}

    /**
     * Respond to a {@link Message.FetchChosen} from the log: chosen entries from {@code from} on, without gaps. Send
     * about {@code maxBytes} at most, but at least one entry, and no entry above {@code chosenUpTo}. Read the log only
     * after all earlier {@link Persist} effects: until then it may have an older ballot's value at a chosen slot.
     *
     * @param to the member that asked
     * @param from the first slot
     * @param maxBytes the size of the response
     * @param pageBytes the size of each page
     * @param chosenUpTo this node's chosen prefix
     */
    record ServePage(MemberId to, long from, int maxBytes, int pageBytes, long chosenUpTo) implements Effect {

        /**
         * Returns the messages to send for the entries from the log, in order; one message without entries if there are
         * none.
         */
        public List<Message.ChosenPage> pages(List<AcceptedEntry> entries, long truncatedUpTo) {
            long answerUpTo = entries.isEmpty() ? 0 : entries.getLast().slot();
            List<Message.ChosenPage> pages = new ArrayList<>();
            int begin = 0;
            do {
                int end = endOfPage(entries, begin);
                pages.add(new Message.ChosenPage(
                        from + begin, entries.subList(begin, end), chosenUpTo, truncatedUpTo, answerUpTo));
                begin = end;
            } while (begin < entries.size());
            return pages;
        }

        private int endOfPage(List<AcceptedEntry> entries, int begin) {
            int end = begin;
            long bytes = 0;
            while (end < entries.size()) {
                bytes += entries.get(end).entry().size();
                if (bytes > pageBytes && end > begin) {
                    break;
                }
                end++;
            }
            return end;
        }
    }

    /**
     * The read may be served from any state that has applied this slot.
     *
     * @param request the number of the request
     * @param index the slot
     */
    record ReadReady(long request, long index) implements Effect {}

    /**
     * This node cannot serve the read.
     *
     * @param request the number of the request
     * @param reason the reason
     */
    record ReadRejected(long request, Message.Rejection reason) implements Effect {}

    /**
     * These commands of the step's {@link Input.Propose} were rejected and will not be proposed.
     *
     * @param commands the commands
     * @param reason the reason
     */
    record Rejected(List<Command> commands, Message.Rejection reason) implements Effect {}

    /**
     * This node's view of the leadership changed.
     *
     * @param role the new role of this node
     * @param leader the ballot that it follows; its owner is the leader, {@link Ballot#ZERO} for none
     */
    record LeadershipChanged(Role role, Ballot leader) implements Effect {}

    /**
     * The response to an administrator's request.
     *
     * @param request the number of the request
     * @param outcome the outcome
     */
    record Changed(long request, ChangeOutcome outcome) implements Effect {}

    /**
     * This node lags so far behind that the other members' logs no longer have the next entries. Fetch and install the
     * newest snapshot of this member, then report {@link Input.Installed} or {@link Input.InstallFailed}. There is only one
     * such request at a time.
     *
     * @param from the member
     */
    record FetchSnapshot(MemberId from) implements Effect {}

    /**
     * The latest configuration that this node knows to be chosen; it is in force from alpha slots later. The node
     * communicates with its members and those of the previous configuration.
     *
     * @param slot the slot of the configuration; 0 for the genesis
     * @param latest the configuration
     */
    record ConfigurationChanged(long slot, Configuration latest) implements Effect {}

    /**
     * This member was removed from its cluster permanently.
     *
     * @param epoch the epoch of a configuration without it
     */
    record Removed(long epoch) implements Effect {}

    /** Another member has announced its {@link Input.Digest}. */
    record PeerDigest(MemberId member, long slot, long hash) implements Effect {}

    /**
     * The node cannot continue: stop it, and report the reason.
     *
     * @param reason what is wrong and what to do about it
     */
    record Halt(String reason) implements Effect {}

    /** The role of a node. */
    enum Role {
        /** Follows a leader, or waits for one. */
        FOLLOWER,
        /** Runs Phase 1, or completes the values that it recovered in it. */
        CANDIDATE,
        /** Proposes new values. */
        LEADER
    }
}
