package dev.paxoskv.node.data.peer;

import com.google.common.base.Throwables;
import io.grpc.Status;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.List;
import java.util.concurrent.CompletionException;

/** Why {@link PeerIdentify} got no answer from an address. Only {@link #VACANT} proves that no node runs there. */
public enum NoAnswer {
    /** The host has refused the connection. */
    VACANT,
    /** The host was not reached. It may be lost, or this machine may be cut off, or lack the address family. */
    SILENT,
    /** No connection was tried, because gRPC cannot use the address. */
    UNUSABLE,
    /** Something listens, and has not accepted the question. */
    REJECTING;

    private static final int LONGEST_REASON = 400;

    public static NoAnswer of(Throwable failure) {
        if (unwrapped(failure) instanceof IllegalArgumentException) {
            return UNUSABLE;
        }
        List<Throwable> causes = Throwables.getCausalChain(failure);
        if (causes.stream().anyMatch(NoAnswer::isRefusal)) {
            return VACANT;
        }
        return isTimeout(failure) || causes.stream().anyMatch(NoAnswer::isUnreachable) ? SILENT : REJECTING;
    }

    /** Describes a failure in one line, which is the same for each repetition. */
    public static String reason(Throwable failure) {
        Throwable root = Throwables.getRootCause(failure);
        String cause = root.getMessage() == null ? root.toString() : root.getMessage();
        String text = switch (of(failure)) {
            case VACANT -> "the connection was refused";
            case UNUSABLE -> "the address is unusable (" + cause + ")";
            case SILENT, REJECTING -> isTimeout(failure) ? "no answer came in time" : cause;
        };
        return text.substring(0, Math.min(text.length(), LONGEST_REASON)).replaceAll("[^ -~]", "?");
    }

    private static Throwable unwrapped(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    private static boolean isTimeout(Throwable failure) {
        return Status.fromThrowable(failure).getCode() == Status.Code.DEADLINE_EXCEEDED;
    }

    /** Netty's epoll throws this exception for other errors too. Only their numbers tell them apart in every locale. */
    private static boolean isRefusal(Throwable cause) {
        String message = String.valueOf(cause.getMessage());
        return cause instanceof ConnectException && (!message.contains("error(-") || message.contains("error(-111)"));
    }

    private static boolean isUnreachable(Throwable cause) {
        return cause instanceof ConnectException
                || cause instanceof NoRouteToHostException
                || cause instanceof UnknownHostException
                || cause instanceof UnsupportedAddressTypeException
                || String.valueOf(cause.getMessage()).contains("Network is unreachable");
    }
}
