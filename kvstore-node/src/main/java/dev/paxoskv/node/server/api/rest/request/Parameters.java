package dev.paxoskv.node.server.api.rest.request;

import dev.paxoskv.client.internal.input.Durations;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.MemberId;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses parameters, and reports invalid values. */
public final class Parameters {

    /** The maximum size of a key in a URI; use gRPC for longer keys. */
    public static final int MAX_KEY_BYTES = 4096;

    private static final Pattern DIGITS = Pattern.compile("[0-9]{1,18}");

    private static final Pattern HEXADECIMAL = Pattern.compile("[0-9A-Fa-f]{1,16}");

    private Parameters() {}

    /** Parses an integer of 1 or more. */
    public static long positive(String name, @Nullable String text, long otherwise) {
        if (text == null) {
            return otherwise;
        }
        long number = DIGITS.matcher(text).matches() ? Long.parseLong(text) : 0;
        if (number < 1) {
            throw Problem.invalid(name + " must be an integer of 1 or more, got '" + text + "'");
        }
        return number;
    }

    /** Parses a number of seconds, or a duration such as {@code 5m}, of at least {@code least} seconds. */
    public static long seconds(String name, String text, long least) {
        long seconds;
        try {
            seconds = DIGITS.matcher(text).matches()
                    ? Long.parseLong(text)
                    : Durations.parseWhole(text, ChronoUnit.SECONDS);
        } catch (IllegalArgumentException invalid) {
            throw Problem.invalid(name + " " + invalid.getMessage());
        }
        if (seconds < least) {
            throw Problem.invalid(name + " must be at least " + least + "s, got '" + text + "'");
        }
        return seconds;
    }

    /**
     * Parses the epoch of the configuration to change. It is required, so that each change is based on a known
     * configuration.
     */
    public static long expectedEpoch(@Nullable String text) {
        if (text == null || text.isEmpty()) {
            throw Problem.invalid("expected_epoch is missing: give the epoch of the configuration to change, which"
                    + " GET /api/v1/cluster?confirmed=true returns as config_epoch");
        }
        return positive("expected_epoch", text, 0);
    }

    public static MemberId memberId(String name, String text) {
        return new MemberId(id(name, text));
    }

    public static ClusterId clusterId(String name, String text) {
        return new ClusterId(id(name, text));
    }

    /** Checks the name of a new user or role, which all other requests for it have in their paths. */
    public static String newName(String name) {
        if (".".equals(name) || "..".equals(name)) {
            throw Problem.invalid("the name must not be '.' or '..', because no path can contain it");
        }
        return name;
    }

    /** Returns an id or a hash as 16 hexadecimal digits. */
    public static String hex(long value) {
        return HexFormat.of().toHexDigits(value);
    }

    /** Returns the lease of a key for an answer; null if it has none. */
    public static @Nullable String leaseOrNull(long lease) {
        return lease == 0 ? null : hex(lease);
    }

    public static long leaseId(String name, String text) {
        return id(name, text);
    }

    /** Parses the lease of a key, which is 0 if it has none. */
    public static long leaseOrZero(String name, String text) {
        if (!HEXADECIMAL.matcher(text).matches()) {
            throw Problem.invalid(
                    "invalid " + name + " \"" + text + "\": expected the id of a lease, up to 16 hexadecimal digits");
        }
        return Long.parseUnsignedLong(text, 16);
    }

    private static long id(String name, String text) {
        long id = HEXADECIMAL.matcher(text).matches() ? Long.parseUnsignedLong(text, 16) : 0;
        if (id == 0) {
            throw Problem.invalid(
                    name + " must be an id of up to 16 hexadecimal digits, and not 0, got '" + text + "'");
        }
        return id;
    }

    /** Parses a flag; a name without a value is true. */
    public static boolean flag(String name, @Nullable String text) {
        return switch (text) {
            case null -> false;
            case "", "true" -> true;
            case "false" -> false;
            default -> throw Problem.invalid(name + " must be 'true' or 'false', got '" + text + "'");
        };
    }

    /** Decodes base64 in either alphabet, with or without padding and line ends. */
    public static byte[] base64(String name, String text) {
        try {
            return Wire.base64(text);
        } catch (IllegalArgumentException _) {
            throw Problem.invalid(name + " is not valid base64");
        }
    }

    public static byte[] key(String name, byte[] key) {
        if (key.length > MAX_KEY_BYTES) {
            throw new ProblemException(Problem.uriTooLong(
                    name + " has " + key.length + " bytes, but the limit for a key in this request is " + MAX_KEY_BYTES
                            + "; use gRPC for longer keys"));
        }
        return key;
    }
}
