package dev.paxoskv.client.internal.wire;

import com.fasterxml.jackson.annotation.JsonAlias;

/** The bodies that change a cluster. */
public final class MemberWire {
    private MemberWire() {}

    /** Without an id, the leader chooses its successor. */
    @Texts
    public record Transfer(String memberId) {}

    /** The epoch in the body is a deprecated alias of the parameter. */
    @Texts(deprecated = "expected_epoch")
    public record NewMember(
            String memberId,
            String name,
            @JsonAlias("peer") String peerAddress,
            @JsonAlias("http") String httpAddress,
            @JsonAlias("grpc") String grpcAddress,
            String expectedEpoch) {}

    /** An empty field keeps its value. */
    @Texts
    public record Update(
            String name,
            @JsonAlias("peer") String peerAddress,
            @JsonAlias("http") String httpAddress,
            @JsonAlias("grpc") String grpcAddress) {}
}
