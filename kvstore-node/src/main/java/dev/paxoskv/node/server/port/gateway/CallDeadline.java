package dev.paxoskv.node.server.port.gateway;

import io.grpc.Context;
import io.grpc.Metadata;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The client's deadline, for the calls that grpc-java has not accepted itself. */
public final class CallDeadline {
    public static final Metadata.Key<String> HEADER = Metadata.Key.of("grpc-timeout", Metadata.ASCII_STRING_MARSHALLER);

    private static final Pattern TIMEOUT = Pattern.compile("(\\d{1,8})([numSMH])");
    private static final List<TimeUnit> UNITS = List.of(TimeUnit.values());

    private CallDeadline() {}

    /** Returns a context that is canceled after the time in the header, if that is valid. Cancel it at the end of the call. */
    public static Context.CancellableContext of(
            Context parent, @Nullable String header, ScheduledExecutorService timer) {
        Matcher timeout = TIMEOUT.matcher(String.valueOf(header));
        return timeout.matches()
                ? parent.withDeadlineAfter(
                        Long.parseLong(timeout.group(1)), UNITS.get("numSMH".indexOf(timeout.group(2))), timer)
                : parent.withCancellation();
    }
}
