package dev.paxoskv.node.cli.client;

import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.model.RevisionInfo;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.platform.input.PointInTime;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Points in time on the command line. */
public final class PointArguments {

    /** The forms of a point, for the help of an option. */
    public static final String FORMS =
            "a revision, a time such as 2026-03-01T10:42:00Z, a local time such as 10:42, or a distance such as -5m";

    private PointArguments() {}

    /** Reads the value of an option. Local times are in the time zone of this machine. */
    public static final class Converter implements ITypeConverter<PointInTime> {
        @Override
        public PointInTime convert(String text) {
            try {
                return PointInTime.parseLocal(text);
            } catch (IllegalArgumentException invalid) {
                throw new TypeConversionException(invalid.getMessage());
            }
        }
    }

    /**
     * Returns the revision of a point. Ask once for a command, because a distance means a later time each time.
     *
     * @param consistency null for {@code linearizable}
     */
    public static long resolve(RestClient client, PointInTime point, @Nullable Object consistency) {
        if (point instanceof PointInTime.Revision(long revision)) {
            return revision;
        }
        Call call = KeyCalls.revision(point.text(), consistency);
        long revision = client.send(call, RevisionInfo.class).revision();
        if (revision < 1) {
            throw new CommandFailure(ExitCode.ERROR, "the node did not name the revision of " + point.text());
        }
        return revision;
    }
}
