package dev.paxoskv.node.paxos.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member of a configuration.
 *
 * @param id the member's id
 * @param name its name, unique in a configuration
 * @param role whether it votes
 * @param peerAddress host:port for other members
 * @param httpAddress host:port for REST clients
 * @param grpcAddress host:port for gRPC clients
 * @param clientUrls the URLs that it advertises to etcd's clients; none if that is only its gRPC address
 * @param reservation null unless it was added before its data directory was known
 * @param demoted whether it is a learner that has been a voter, so that its disk has votes that may still count
 */
public record Member(
        MemberId id,
        String name,
        Role role,
        String peerAddress,
        String httpAddress,
        String grpcAddress,
        List<String> clientUrls,
        @Nullable Reservation reservation,
        boolean demoted) {

    /** The maximum number of client URLs. */
    public static final int MAX_CLIENT_URLS = 32;

    private static final int MAX_NAME = 253;

    /** What {@link #isName} accepts, for messages. */
    public static final String NAME_RULE = "1 to " + MAX_NAME + " characters, and no control characters";

    /**
     * A member id that exactly one empty data directory can claim (protocol, "Reserved members").
     *
     * @param directory the random id of the directory that has claimed it; {@link MemberId#NONE} before that
     * @param asVoter whether the member asks for its promotion by itself
     */
    public record Reservation(MemberId directory, boolean asVoter) {}

    /**
     * Copies the URLs.
     *
     * @throws IllegalArgumentException if there are too many
     */
    public Member {
        if (clientUrls.size() > MAX_CLIENT_URLS) {
            throw new IllegalArgumentException("a member has at most " + MAX_CLIENT_URLS + " client URLs");
        }
        clientUrls = List.copyOf(clientUrls);
    }

    /** Creates a member that is not demoted. */
    public Member(
            MemberId id,
            String name,
            Role role,
            String peerAddress,
            String httpAddress,
            String grpcAddress,
            List<String> clientUrls,
            @Nullable Reservation reservation) {
        this(id, name, role, peerAddress, httpAddress, grpcAddress, clientUrls, reservation, false);
    }

    /** Creates a member that has the id of its data directory, and no client URLs. */
    public Member(MemberId id, String name, Role role, String peerAddress, String httpAddress, String grpcAddress) {
        this(id, name, role, peerAddress, httpAddress, grpcAddress, List.of(), null);
    }

    /** Whether a member can have this name. */
    public static boolean isName(String text) {
        return !text.isBlank() && text.length() <= MAX_NAME && text.chars().noneMatch(Character::isISOControl);
    }

    /** Whether a member's votes count. */
    public enum Role {
        /** Its promises and accepts count for a majority. */
        VOTER,
        /** It receives the log, but its votes do not count. */
        LEARNER
    }

    /** Returns this member with another role. */
    public Member as(Role other) {
        return new Member(id, name, other, peerAddress, httpAddress, grpcAddress, clientUrls, reservation);
    }

    /** Returns this voter as a learner that does not ask for its promotion. */
    Member afterDemotion() {
        Reservation kept = reservation == null ? null : new Reservation(reservation.directory(), false);
        return new Member(id, name, Role.LEARNER, peerAddress, httpAddress, grpcAddress, clientUrls, kept, true);
    }

    /** Returns this member with the name, addresses and URLs of another one. */
    Member describedAs(Member other) {
        return new Member(
                id,
                other.name,
                role,
                other.peerAddress,
                other.httpAddress,
                other.grpcAddress,
                other.clientUrls,
                reservation,
                demoted);
    }

    Member claimedBy(MemberId directory) {
        return with(clientUrls, new Reservation(directory, awaitsPromotion()));
    }

    Member with(List<String> urls, @Nullable Reservation reserved) {
        return new Member(id, name, role, peerAddress, httpAddress, grpcAddress, urls, reserved, demoted);
    }

    /** The id of the only data directory that may act as this member; {@link MemberId#NONE} until one has claimed it. */
    public MemberId directory() {
        return reservation == null ? id : reservation.directory();
    }

    /** Whether a data directory has this member. Until then, its name is its id, and it has no client addresses. */
    public boolean isStarted() {
        return reservation == null || !reservation.directory().equals(MemberId.NONE);
    }

    /** Whether it was reserved as a voter, and is still a learner. */
    public boolean awaitsPromotion() {
        return role == Role.LEARNER && reservation != null && reservation.asVoter();
    }
}
