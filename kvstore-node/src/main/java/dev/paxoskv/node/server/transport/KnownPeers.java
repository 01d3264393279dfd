package dev.paxoskv.node.server.transport;

import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The newest known addresses of the peers: from this node's log or, while that lags, from other nodes. Not thread-safe. */
final class KnownPeers {
    private final Map<MemberId, Peer> guests = new HashMap<>();
    private final Map<MemberId, Move> moves = new HashMap<>();
    private AddressBook book;
    private AddressBook hint = AddressBook.EMPTY;

    private record Move(long epoch, Peer peer) {}

    KnownPeers(AddressBook book) {
        this.book = book;
    }

    /** The peers according to this node's log. */
    AddressBook book() {
        return book;
    }

    /** The newest complete configuration. */
    AddressBook newest() {
        return hint.epoch() > book.epoch() ? hint : book;
    }

    void update(AddressBook newBook) {
        book = newBook;
        guests.keySet().removeAll(newBook.peers().keySet());
        dropOldMoves();
    }

    /** Notes a configuration that another node reported. Returns whether it is newer. */
    boolean hint(Configuration heard) {
        boolean newer = heard.epoch() > newest().epoch();
        if (newer) {
            hint = AddressBook.of(heard, heard);
            dropOldMoves();
        }
        return newer;
    }

    private void dropOldMoves() {
        moves.values().removeIf(move -> move.epoch() <= newest().epoch());
    }

    /** A member reports its address in the configuration of this epoch. Returns whether that changes its address. */
    boolean reported(MemberId member, long epoch, String address) {
        Move last = moves.get(member);
        Peer known = member(member).orElse(null);
        if (known == null || address.isEmpty() || epoch <= (last == null ? newest().epoch() : last.epoch())) {
            return false;
        }
        moves.put(member, new Move(epoch, new Peer(member, known.name(), address)));
        return !known.address().equals(address);
    }

    /** Whether this node has only the member's word for this address. */
    boolean hasMoved(MemberId member, String address) {
        Move move = moves.get(member);
        return move != null && move.peer().address().equals(address);
    }

    /** Forgets the address that a member has reported. */
    void withdraw(MemberId member) {
        moves.remove(member);
    }

    /** Adds a guest. Returns false if it is a member. */
    boolean came(Peer guest) {
        boolean unknown = book.peer(guest.member()).isEmpty();
        if (unknown) {
            guests.put(guest.member(), guest);
        }
        return unknown;
    }

    /** Removes a guest. Returns whether it was one. */
    boolean left(MemberId guest) {
        return guests.remove(guest) != null;
    }

    /** Returns a member; empty for a guest. */
    Optional<Peer> member(MemberId id) {
        return Optional.ofNullable(moves.get(id))
                .map(Move::peer)
                .or(() -> newest().peer(id))
                .or(() -> book.peer(id));
    }

    /** Returns the members and guests that a member connects to. */
    Map<MemberId, Peer> peersOf(MemberId self) {
        Map<MemberId, Peer> wanted = new HashMap<>(guests);
        wanted.putAll(book.peers());
        wanted.putAll(newest().peers());
        moves.forEach((id, move) -> wanted.put(id, move.peer()));
        wanted.remove(self);
        wanted.keySet().removeAll(book.removed());
        return wanted;
    }
}
