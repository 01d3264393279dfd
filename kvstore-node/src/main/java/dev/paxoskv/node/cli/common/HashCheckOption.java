package dev.paxoskv.node.cli.common;

import picocli.CommandLine.Option;

/** The options that accept a snapshot of etcd which may be damaged. The first has the name that {@code etcdutl} gives it. */
@SuppressWarnings("unused") // picocli sets the fields
public final class HashCheckOption {
    @Option(
            names = "--skip-hash-check",
            description = "Accept an etcd database that has no hash, such as a copy of member/snap/db. Damaged values"
                    + " then go unnoticed.")
    private boolean skip;

    @Option(
            names = "--ignore-corrupt-alarm",
            description = "Accept a snapshot of an etcd that has found different data on its members.")
    private boolean ignoresAlarm;

    /** Whether a snapshot in which etcd reports corruption may be used. */
    public boolean acceptsCorruption() {
        return ignoresAlarm;
    }

    /** Whether a snapshot of etcd must end with its hash. One that has a hash is always verified. */
    public boolean requiresHash() {
        return !skip;
    }
}
