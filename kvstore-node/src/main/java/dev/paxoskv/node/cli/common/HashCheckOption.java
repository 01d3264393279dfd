package dev.paxoskv.node.cli.common;

import picocli.CommandLine.Option;

/** The option of the commands that read single keys from a snapshot. It has the name that {@code etcdutl} gives it. */
@SuppressWarnings("unused") // picocli sets the field
public final class HashCheckOption {
    @Option(
            names = "--skip-hash-check",
            description = "Accept an etcd database that has no hash, such as a copy of member/snap/db. Damaged values"
                    + " then go unnoticed.")
    private boolean skip;

    /** Whether a snapshot of etcd must end with its hash. One that has a hash is always verified. */
    public boolean requiresHash() {
        return !skip;
    }
}
