package dev.paxoskv.node.cli.members;

import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.tools.members.ClusterChanges;
import dev.paxoskv.node.tools.members.ClusterInfo;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The common parts of commands that change one member. */
abstract class MemberChangeCommand extends ClientCommand {
    @Mixin
    private ChangeOptions options = new ChangeOptions();

    @Mixin
    private EpochOption expected = new EpochOption();

    @Parameters(index = "0", paramLabel = "MEMBER", description = "The member's name or id.")
    private String member = "";

    MemberChangeCommand(Console console) {
        super(console);
    }

    @Override
    public final Integer call() {
        check();
        try (ClusterChanges cluster = options.connect(endpoints, console)) {
            change(cluster, cluster.confirmed(), member, new ChangeReport(console, options.output()));
        }
        return ExitCode.OK;
    }

    /** Rejects invalid combinations of options, before any request is sent. */
    void check() {}

    /** Makes the change unless it is done already, and reports the result. */
    abstract void change(ClusterChanges cluster, ClusterInfo before, String member, ChangeReport report);

    /** The epoch that the change must apply to, if given. */
    @Nullable Long expectedEpoch() {
        return expected.epoch();
    }
}
