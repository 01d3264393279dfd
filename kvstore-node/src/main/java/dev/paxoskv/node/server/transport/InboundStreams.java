package dev.paxoskv.node.server.transport;

import com.google.protobuf.ByteString;
import dev.paxoskv.node.data.codec.MalformedException;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.platform.network.Refusals;
import dev.paxoskv.node.server.replica.peers.InboundHandler;
import dev.paxoskv.node.server.replica.peers.MemberSpace;
import dev.paxoskv.node.server.replica.peers.TokenUses;
import dev.paxoskv.peer.v1.ConnectReply;
import dev.paxoskv.peer.v1.ConnectRequest;
import dev.paxoskv.peer.v1.Handshake;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;

/**
 * The streams on which peers send to this node: at most one per member, the newest. Thread-safe.
 *
 * <p>Without TLS, a caller that is missing in this node's configuration is accepted as a <em>guest</em>, up to a limit.
 * The caller may have been added meanwhile. Removed members are rejected.
 */
final class InboundStreams {
    private static final Logger LOG = Logger.getLogger(InboundStreams.class);

    /** Maximum number of streams without a handshake. */
    private static final int MAX_STRANGERS = 64;

    /** Maximum number of streams of members that the address book does not have. */
    private static final int MAX_GUESTS = 16;

    /** Maximum number of rejected callers to remember for the log. */
    private static final int MAX_REJECTED = 64;

    /** The rejections of callers that may know better where this node belongs. */
    private static final Set<ConnectReply.Reason> FOREIGN = Set.of(
            ConnectReply.Reason.REASON_OTHER_CLUSTER,
            ConnectReply.Reason.REASON_OTHER_MEMBER,
            ConnectReply.Reason.REASON_UNKNOWN_MEMBER);

    private final LocalMember self;
    private final TransportOptions options;
    private final TransportListener listener;
    private final InboundHandler handler;
    private final LongSupplier nanoTime;
    private final Guests guests;

    private final Set<InboundStream> strangers = new LinkedHashSet<>();
    private final Map<MemberId, InboundStream> byMember = new HashMap<>();
    private final Map<MemberId, Long> keptOutUntil = new HashMap<>();
    private final ReasonLog<MemberId> rejections = new ReasonLog<>(MAX_REJECTED);
    private AddressBook book;
    private boolean stopped;

    /** Receives events about guests, so that this node can respond to them. Called without a lock. */
    interface Guests {

        /** Returns the address of a member in the cluster's configuration; empty if it has none. */
        Optional<String> addressOf(MemberId member);

        /** Returns why the process that calls may not act as the member that it names; empty if it may. */
        Optional<Admission.Denied> verify(Handshake hello, Caller caller);

        /** Returns the checks for copied and rolled-back directories. */
        PeerIdentities identities();

        /** A member or a guest has connected, so it can be reached. */
        void connected(MemberId member, Caller caller);

        /** A caller was rejected that is unknown, or expects another cluster or member. */
        void foreignCall(Handshake hello, Caller caller);

        /** A guest's stream was accepted. */
        void came(Peer guest);

        /** A guest's stream has ended. */
        void left(MemberId guest);

        /** A member or a guest reported the space on its volume. */
        void hasSpace(MemberId member, MemberSpace heard);

        /** Returns the receiver of reports about login tokens. */
        TokenUses tokenUses();
    }

    InboundStreams(
            LocalMember self,
            AddressBook book,
            TransportOptions options,
            TransportListener listener,
            InboundHandler handler,
            Guests guests,
            LongSupplier nanoTime) {
        this.self = self;
        this.book = book;
        this.options = options;
        this.listener = listener;
        this.handler = handler;
        this.guests = guests;
        this.nanoTime = nanoTime;
    }

    int maxMessageBytes() {
        return options.maxMessageBytes();
    }

    LocalMember self() {
        return self;
    }

    InboundHandler handler() {
        return handler;
    }

    Guests guests() {
        return guests;
    }

    TransportListener listener() {
        return listener;
    }

    /** Returns the epoch of the newest known configuration. */
    synchronized long epoch() {
        return book.epoch();
    }

    /** The IP addresses from which all members but one are connected, by member id. */
    synchronized Map<Long, ByteString> origins(MemberId except) {
        Map<Long, ByteString> origins = new HashMap<>();
        byMember.forEach((member, stream) -> {
            if (!member.equals(except) && stream.caller().address() instanceof InetSocketAddress from) {
                origins.put(
                        member.value(), ByteString.copyFrom(from.getAddress().getAddress()));
            }
        });
        return origins;
    }

    /** Creates the stream for a new call. */
    StreamObserver<ConnectRequest> open(StreamObserver<ConnectReply> replies, Caller caller) {
        InboundStream stream = new InboundStream(this, replies, caller, nanoTime.getAsLong());
        List<InboundStream> silent = new ArrayList<>();
        boolean room;
        synchronized (this) {
            takeSilent(silent);
            room = !stopped && strangers.size() < MAX_STRANGERS;
            if (room) {
                strangers.add(stream);
            } else if (!stopped) {
                Refusals.log(caller.address(), null, "too many peers have sent no handshake yet");
            }
        }
        for (InboundStream stranger : silent) {
            Refusals.log(stranger.caller().address(), null, "the peer sent no handshake in time");
            stranger.close(Status.DEADLINE_EXCEEDED.withDescription("no handshake received in time"));
        }
        if (!room) {
            stream.close(Status.RESOURCE_EXHAUSTED.withDescription(
                    "too many connections without a handshake; try again later"));
        }
        return stream;
    }

    private void takeSilent(List<InboundStream> silent) {
        long now = nanoTime.getAsLong();
        long patience = options.connectTimeout().toNanos();
        for (Iterator<InboundStream> i = strangers.iterator(); i.hasNext(); ) {
            InboundStream stranger = i.next();
            if (now - stranger.openedNanos() < patience) {
                return;
            }
            i.remove();
            silent.add(stranger);
        }
    }

    /** Decides about a handshake. An accepted stream replaces an older one of the same member. */
    Admission admit(InboundStream stream, Handshake hello) {
        if (admit(hello, stream.caller()) instanceof Admission.Denied denied) {
            if (FOREIGN.contains(denied.reason())) {
                guests.foreignCall(hello, stream.caller());
            }
            return denied;
        }
        MemberId from = new MemberId(hello.getFromMember());
        InboundStream older = null;
        Admission admission;
        boolean guest;
        Optional<String> address = guests.addressOf(from);
        synchronized (this) {
            admission = check(hello, stream.caller(), address); // again, because the book may have changed
            guest = admission instanceof Admission.Admitted && isGuest(from);
            switch (admission) {
                case Admission.Admitted admitted -> {
                    stream.admitted(from, admitted.version());
                    strangers.remove(stream);
                    rejections.forget(from);
                    older = byMember.put(from, stream);
                }
                case Admission.Denied denied -> tell(hello, from, denied);
            }
        }
        if (older != null) {
            older.close(Status.ABORTED.withDescription("the member opened a newer stream"));
        }
        if (guest && !hello.getPeerAddress().isEmpty()) {
            guests.came(new Peer(from, name(hello), hello.getPeerAddress()));
        }
        if (admission instanceof Admission.Admitted) {
            guests.connected(from, stream.caller());
        }
        return admission;
    }

    /** Decides about the handshake of any call. */
    Admission admit(Handshake hello, Caller caller) {
        MemberId from = new MemberId(hello.getFromMember());
        Optional<String> address = guests.addressOf(from);
        Admission admission;
        synchronized (this) {
            admission = stopped
                    ? new Admission.Denied(ConnectReply.Reason.REASON_NOT_READY, self.name() + " is stopping")
                    : check(hello, caller, address);
            if (admission instanceof Admission.Denied denied) {
                tell(hello, from, denied);
            }
        }
        return admission instanceof Admission.Denied
                ? admission
                : verify(hello, caller).map(Admission.class::cast).orElse(admission);
    }

    /** Runs the checks whose result can change while a stream is open. Returns why the caller is rejected. */
    Optional<Admission.Denied> verify(Handshake hello, Caller caller) {
        Optional<Admission.Denied> denied = guests.verify(hello, caller);
        denied.filter(each -> each.reason() != ConnectReply.Reason.REASON_VERIFYING)
                .ifPresent(each -> tell(hello, new MemberId(hello.getFromMember()), each));
        return denied;
    }

    /**
     * Checks a handshake. Over TLS, the caller's certificate must be valid for the member's host in the cluster's
     * configuration. Without that host, a certificate proves nothing: clients may have one too.
     */
    private Admission check(Handshake hello, Caller caller, Optional<String> address) {
        MemberId from = new MemberId(hello.getFromMember());
        if (address.isPresent() && !caller.isAt(address.get())) {
            return new Admission.Denied(
                    ConnectReply.Reason.REASON_CERTIFICATE,
                    "the caller's certificate is not valid for the host of member " + from
                            + ". Give that node a certificate for the host of its peer address, or correct the address"
                            + " with 'paxoskv member update'");
        }
        if (isKeptOut(from)) {
            return keptOut(from);
        }
        Admission admission = Admission.check(hello, self, book, hasRoomFor(from));
        boolean proven = address.isPresent() || caller.certificate() == null;
        return proven || admission instanceof Admission.Denied ? admission : unknown(from);
    }

    private Admission unknown(MemberId from) {
        return new Admission.Denied(
                ConnectReply.Reason.REASON_UNKNOWN_MEMBER,
                "the configuration that " + self.name() + " knows has no member " + from
                        + ", so its certificate cannot be verified. A member that was just added is accepted once "
                        + self.name() + " knows it");
    }

    /** Whether a member or guest has its stream on the connection from this address. */
    synchronized boolean isMember(SocketAddress address) {
        return byMember.values().stream()
                .anyMatch(stream -> address.equals(stream.caller().address()));
    }

    private boolean isGuest(MemberId member) {
        return book.peer(member).isEmpty();
    }

    private boolean hasRoomFor(MemberId guest) {
        return byMember.containsKey(guest)
                || byMember.keySet().stream().filter(this::isGuest).count() < MAX_GUESTS;
    }

    private synchronized void tell(Handshake hello, MemberId from, Admission.Denied denied) {
        if (rejections.hasChanged(from, denied.text())) {
            LOG.warnf("rejected peer %s (member %s): %s", name(hello), from, denied.text());
        }
    }

    /** Returns the caller's name in a form that is safe for the log. */
    private static String name(Handshake hello) {
        String name = hello.getName().isEmpty() ? "without a name" : hello.getName();
        return Handshakes.printable(name, 64);
    }

    private boolean isKeptOut(MemberId from) {
        Long until = keptOutUntil.get(from);
        if (until != null && nanoTime.getAsLong() - until >= 0) {
            keptOutUntil.remove(from);
            return false;
        }
        return until != null;
    }

    private Admission keptOut(MemberId from) {
        return new Admission.Denied(
                ConnectReply.Reason.REASON_KEPT_OUT,
                "member " + from + " sent an invalid message and is rejected for "
                        + options.keepOut().toSeconds() + " s; the log of " + self.name() + " has the details");
    }

    void ended(InboundStream stream) {
        boolean guest;
        synchronized (this) {
            strangers.remove(stream);
            guest = byMember.remove(stream.from(), stream) && isGuest(stream.from());
        }
        if (guest) {
            guests.left(stream.from());
        }
    }

    /** Closes a stream that carried an invalid message, and rejects its member for a while. */
    void brokeProtocol(InboundStream stream, MalformedException broken) {
        MemberId from = stream.from();
        if (from.equals(MemberId.NONE)) {
            LOG.warnf(
                    "rejected non-peer connection on the peer port: %s; keep other programs away from this port",
                    broken.getMessage());
        } else {
            LOG.errorf(
                    "member %s violated the peer protocol and is rejected for %d s: %s",
                    from, options.keepOut().toSeconds(), broken.getMessage());
            keepOut(from);
        }
        stream.close(Status.INVALID_ARGUMENT.withDescription("malformed: " + broken.getMessage()));
    }

    private synchronized void keepOut(MemberId from) {
        if (!isGuest(from) || keptOutUntil.size() < MAX_REJECTED) {
            keptOutUntil.put(from, nanoTime.getAsLong() + options.keepOut().toNanos());
        }
    }

    /** Sets the peers; ends the streams of removed members. */
    void update(AddressBook newBook) {
        List<InboundStream> strays = new ArrayList<>();
        synchronized (this) {
            book = newBook;
            for (InboundStream stream : byMember.values()) {
                if (newBook.removed().contains(stream.from())) {
                    strays.add(stream);
                }
            }
            keptOutUntil.keySet().removeIf(this::isGuest);
        }
        for (InboundStream stray : strays) {
            stray.close(Status.PERMISSION_DENIED.withDescription(
                    "member " + stray.from() + " was removed from the cluster"));
        }
    }

    /** Ends all streams and accepts no more. */
    void stop() {
        List<InboundStream> all;
        synchronized (this) {
            stopped = true;
            all = new ArrayList<>(strangers);
            all.addAll(byMember.values());
        }
        for (InboundStream stream : all) {
            stream.close(Status.UNAVAILABLE.withDescription(self.name() + " is stopping"));
        }
    }
}
