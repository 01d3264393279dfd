package dev.paxoskv.node.server.service;

import dev.paxoskv.node.platform.input.Visible;
import dev.paxoskv.node.server.replica.request.StoreException;
import dev.paxoskv.node.statemachine.DeniedException;
import dev.paxoskv.node.statemachine.command.Denial;
import dev.paxoskv.node.statemachine.command.PermittedKeys;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Describes missing permissions, for errors and for the audit log. Each text is one line of a limited length. */
public final class Denials {
    /** Two keys and a user must fit into the trailers of a gRPC call, which need up to 12 bytes for a character. */
    private static final int LONGEST_NAME = 180;

    private static final byte[] ZERO = {0};

    private Denials() {}

    /** Returns the missing permission for which a request has failed; null if the cause is another one. */
    public static @Nullable Denial of(@Nullable Throwable failure) {
        return switch (failure) {
            case DeniedException denied -> denied.denial();
            case StoreException rejected -> rejected.failure().denial();
            case CompletionException wrapped -> of(wrapped.getCause());
            case null, default -> null;
        };
    }

    /** Returns the message for the client. */
    public static String text(Denial denial) {
        String user = "the user " + quoted(Visible.stored(denial.user()));
        String lack = user + " has no permission to " + access(denial) + " " + target(denial);
        return switch (denial.access()) {
            case READ, WRITE -> lack;
            case ADMINISTER -> lack + ", which needs the role root";
            case USE -> user + " does not exist, and so has no permissions";
        };
    }

    static String access(Denial denial) {
        return denial.access().name().toLowerCase(Locale.ROOT);
    }

    static String target(Denial denial) {
        return switch (denial.target()) {
            case Denial.OfKeys(KeyRange keys) -> keys(keys);
            case Denial.OfLease(long id) ->
                "all keys of the lease " + HexFormat.of().toHexDigits(id);
            case Denial.OfUser(String name) -> "information about the user " + quoted(Visible.stored(name));
            case Denial.OfRole(String name) -> "the role " + quoted(Visible.stored(name));
            case Denial.Whole whole ->
                switch (whole) {
                    case CLUSTER -> "the cluster";
                    case ALL_LEASES -> "the keys of all leases";
                    case STORED_RESULT -> "all keys in the first result of this write";
                };
        };
    }

    private static String keys(KeyRange range) {
        byte[] end = range.to() == null ? ZERO : range.to();
        PermittedKeys keys = range.to() != null && Arrays.equals(end, Keys.successor(range.from()))
                ? new PermittedKeys(range.from(), new byte[0])
                : new PermittedKeys(range.from().length == 0 ? ZERO : range.from(), end);
        return (keys.kind() == PermittedKeys.Kind.ALL ? "" : "the ") + keys.text(key -> quoted(Visible.stored(key)));
    }

    private static String quoted(String visible) {
        String text = visible.replace("\"", "\\\"");
        boolean isLong = text.codePointCount(0, text.length()) > LONGEST_NAME;
        return "\"" + (isLong ? text.substring(0, text.offsetByCodePoints(0, LONGEST_NAME)) + "..." : text) + "\"";
    }
}
