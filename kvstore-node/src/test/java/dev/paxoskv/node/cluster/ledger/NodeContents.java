package dev.paxoskv.node.cluster.ledger;

import dev.paxoskv.node.cluster.Member;
import java.util.List;
import java.util.Optional;

/** The data of one node, read only from its own state. */
public record NodeContents(Member node) implements Verdict.Contents {
    @Override
    public List<Stored> at(long revision) {
        return node.grpc().allHere(revision);
    }

    @Override
    public Optional<Stored> at(String key, long revision) {
        return node.grpc().getHere(key, revision);
    }
}
