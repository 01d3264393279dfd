package dev.paxoskv.client.internal.wire;

/** The bodies that change a cluster. */
public final class MemberWire {
    private MemberWire() {}

    /** Without an id, the leader chooses its successor. */
    @Texts
    public record Transfer(String memberId) {}

    @Texts
    public record NewMember(String memberId, String name, String peerAddress, String httpAddress, String grpcAddress) {}

    /** An empty field keeps its value. */
    @Texts
    public record Update(String name, String peerAddress, String httpAddress, String grpcAddress) {}
}
